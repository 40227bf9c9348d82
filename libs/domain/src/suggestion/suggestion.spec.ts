import { daysAfter, later } from '@jointly/kernel';
import { coordinator, delegateOf, memberId, Story, treasurer } from '../testing';
import { AnswerSuggestion, CloseSuggestion, SuggestJointAction } from './commands';
import { suggestionKind } from './kind';

const author = memberId(1);
const rival = memberId(2);
const sugar = { enterpriseId: author, kind: 'PURCHASE', text: 'sugar', quantity: { value: '50', unit: 'kg' } } as const;

function begin() {
  const story = new Story({ rules: { membersMayStart: true } });
  const suggest = (changes = {}, actor = delegateOf(author)) =>
    story.tries(SuggestJointAction, { ...sugar, ...changes }, actor);
  const { events } = suggest();
  const suggestionId = events[0]!.data['suggestionId'] as string;
  const answer = (quantity: string, actor = delegateOf(rival)) =>
    story.tries(AnswerSuggestion, { suggestionId, enterpriseId: rival, quantity }, actor);
  const close = (actor = delegateOf(author), enterpriseId = author) =>
    story.tries(CloseSuggestion, { suggestionId, enterpriseId }, actor);
  return { story, events, suggest, answer, close };
}

it('A suggestion begins with its author’s answer, and says whether the author held a role', () => {
  const { story, events, suggest } = begin();
  expect(events).toMatchObject([
    { type: 'JointActionSuggested', data: { disclosure: 'BANDED', authorHeldRole: false } },
    { type: 'SuggestionAnswered', data: { enterpriseId: author, quantity: '50' } },
  ]);
  story.grant(delegateOf(author), 'INSPECTOR');
  expect(suggest().events[0]!.data['authorHeldRole']).toBe(true);
});

it('Suggesting needs the rule membersMayStart', () => {
  expect(new Story().tries(SuggestJointAction, sugar, delegateOf(author)).refusal?.code).toBe('NOT_PERMITTED');
});

it.each([coordinator, delegateOf(memberId(3))])('%s can’t ask or answer for another member', (actor) => {
  const { suggest, answer } = begin();
  expect([suggest({}, actor).refusal?.code, answer('1', actor).refusal?.code]).toEqual(['NO_MANDATE', 'NO_MANDATE']);
});

it.each([
  ['PURCHASE', 'QUANTITY_NOT_POSITIVE'],
  ['SALE', 'QUANTITY_NOT_POSITIVE'],
  ['MACHINE', undefined],
  ['FAIR', undefined],
] as const)('Only goods need a quantity: %s', (kind, code) => {
  const { refusal } = begin().story.tries(
    SuggestJointAction,
    { enterpriseId: author, kind, text: 'it' },
    delegateOf(author),
  );
  expect(refusal?.code).toBe(code);
});

it('A member asks three times in 30 days, and closing frees none', () => {
  const { story, suggest, close } = begin();
  const earliest = daysAfter(story.world.now, 30);
  close();
  story.world.now = later(earliest, -1);
  expect([suggest().refusal, suggest().refusal]).toEqual([undefined, undefined]);
  expect(suggest().refusal).toMatchObject({ code: 'TOO_MANY_SUGGESTIONS', values: { earliest } });
  expect(suggest({ enterpriseId: rival }, delegateOf(rival)).refusal).toBeUndefined();
  story.world.now = earliest;
  expect([suggest().refusal, suggest().refusal?.code]).toEqual([undefined, 'TOO_MANY_SUGGESTIONS']);
});

it('An answer can be changed and withdrawn for 30 days, and gives no facts', () => {
  const { story, answer } = begin();
  const types = ['30', '30', '2.5', '0', '0'].map((quantity) => answer(quantity).events[0]?.type);
  expect(types).toEqual([
    'SuggestionAnswered',
    undefined,
    'SuggestionAnswered',
    'SuggestionAnswerWithdrawn',
    undefined,
  ]);
  expect(answer('50000001').refusal?.message).toContain('50000000 at most');
  expect(story.world.facts(story.of(/^suggestions-/))).toEqual([]);
  story.world.now = daysAfter(story.world.now, 30);
  expect(answer('30').refusal?.code).toBe('NOT_FOUND');
});

it.each([delegateOf(author), coordinator, treasurer])('%s closes a suggestion, which a rival can’t', (actor) => {
  const { close, answer } = begin();
  expect(close(delegateOf(rival)).refusal?.code).toBe('NOT_PERMITTED');
  expect(close(delegateOf(rival), rival).refusal?.code).toBe('NOT_FOUND');
  expect([close(actor).events.length, close(actor).events.length]).toEqual([1, 0]);
  expect(answer('30').refusal?.code).toBe('NOT_FOUND');
});

it('Neither changed answers nor the years make the snapshot grow', () => {
  const { story, events, suggest, answer } = begin();
  const { toJson } = suggestionKind.aggregates[0]!.snapshot!;
  const measure = () => JSON.stringify(toJson(story.world.state(events[0]!.stream))).length;
  answer('1');
  const firstSize = measure();
  for (const quantity of ['2', '0', '3']) answer(quantity);
  expect(measure()).toBe(firstSize);
  story.world.now = daysAfter(story.world.now, 60);
  suggest();
  expect(measure()).toBeLessThan(firstSize);
});

const links = ['https://shop', 'see shop.example', 'WWW.1', 'a@b.example', 'tel:123', '192.0.2.1/a', 'пример.рф'];
const disguisedLinks = [
  'shop。example',
  'shop．example',
  'shop\u2024example',
  'shop[.]example',
  'пример.\u200dрф',
  'shop.\u0301example',
];
const hiddenCharacters = ['su\u200bgar', 'su\u200dgar', 'a\u061cb', 'a\u200fb', 'a\u3164', 'a\nb'];

it.each([...links, ...disguisedLinks, ...hiddenCharacters])('%j is refused as a text and as a unit', (text) => {
  const { suggest } = begin();
  expect(suggest({ text }).refusal).toMatchObject({ code: 'NOT_PLAIN_TEXT', field: 'text' });
  expect(suggest({ quantity: { value: '1', unit: text } }).refusal).toMatchObject({
    code: 'NOT_PLAIN_TEXT',
    field: 'quantity.unit',
  });
});

it('A mark that reverses the text is refused', () => {
  expect(begin().suggest({ text: '\u202eragus' }).refusal).toMatchObject({ code: 'INVALID_INPUT', field: 'text' });
});

const figures = ['2.5 kg', '2.5kg', 'No.5 thread', 'the fair on 12.04.2027', 'sq.ft', 'fl.oz', 'N.P.K. 15:15:15'];
const words = ['St. John’s fair', 'sugar...or salt', 'cel·lulosa', 'ስኳር', 'کیسه\u200cها', '砂糖。白色', 'oil ☀\ufe0f'];

it.each([...figures, ...words])('%j is accepted', (text) => {
  expect(begin().suggest({ text }).refusal).toBeUndefined();
});
