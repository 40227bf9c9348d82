import { days, later, money } from '@jointly/kernel';
import { range } from 'es-toolkit';
import { allCommands } from '../../../catalogue/catalogue';
import { enterpriseStream } from '../../../framework/streams';
import { EndMembership } from '../../../parties/enterprise/commands';
import {
  article,
  basketLines,
  delegateAppointed,
  delegateOf,
  memberId,
  price,
  testAssociation,
  treasurer,
} from '../../../testing';
import type { SupplyTerms } from '../agreement/events';
import { AnswerNewPrices, RecordPhoneOrder, SetBasket, TakeNewerPrices } from '../commands';
import type { Article } from '../price-list/article';
import { ama, bekele, RepricingStory, salt, withCheese } from './newer-prices.fixture';

const cheese = (amount: string, more: Partial<Article> = {}) => article('CHEESE', amount, more);
const etb = (minor: number) => money(minor, 'ETB');
const tiers = (lower: string, from = '10') => [
  { from: '0', unitPrice: price('18') },
  { from, unitPrice: price(lower) },
];
const billOf = (story: RepricingStory) => story.ordered().received().billed().round.bills.get(ama)?.sums.total;

function confirmWord(story: RepricingStory) {
  const confirm = allCommands.find(({ type }) => type === 'ConfirmOrderRoundWord')!;
  story.does(
    confirm,
    { enterpriseId: story.round.words.first()?.enterpriseId, wordId: story.round.words.keySeq().first() },
    treasurer,
  );
}

describe('An order round whose supplier has newer approved prices', () => {
  it('bills the old prices until the newer ones are applied to the round', () => {
    const story = withCheese(cheese('1.8')).agreed([cheese('18'), salt]);
    expect(billOf(story.closedWith())).toBe(2080);
  });

  const usual = { tiers: tiers('16'), taxRate: '0.07', deposit: price('1') };
  it.each<[string, Partial<Article>, string | undefined]>([
    ['a lower price', { tiers: cheese('15').tiers }, 'CHEAPER'],
    ['a price that falls by more than its tax rises', { tiers: cheese('10').tiers, taxRate: '0.19' }, 'CHEAPER'],
    ['a higher price', { tiers: cheese('18.01').tiers }, 'DEARER'],
    ['a higher rate of tax', { taxRate: '0.19' }, 'DEARER'],
    ['a higher deposit', { deposit: price('2') }, 'DEARER'],
    ['tax on the deposit', { depositTaxRate: '0.19' }, 'DEARER'],
    ['a lost tier', { tiers: cheese('18').tiers }, 'DEARER'],
    ['a tier that begins later', { tiers: tiers('16', '20') }, 'DEARER'],
    ['another name', { name: 'Soap' }, 'REPLACED'],
    ['goods that are weighed now', { unitDecimals: 3 }, 'REPLACED'],
    ['another unit', { unit: 'kg' }, 'RESIZED'],
    ['a step that the quantity does not fit', { step: '4', caseSize: '4' }, 'RESIZED'],
    ['a step that the quantity fits', { step: '3', caseSize: '3' }, undefined],
    ['other capitals', { name: 'Cheese' }, undefined],
    ['another code', { code: 'BRIE' }, 'WITHDRAWN'],
  ])('bills no member more than it accepted when the new price list brings %s', (_change, changed, outcome) => {
    const story = withCheese(cheese('18', usual));
    story.takes([cheese('18', { ...usual, ...changed }), salt]);
    const counts = outcome === undefined || outcome === 'CHEAPER';
    expect(story.basket()).toEqual([counts ? ['CHEESE', 'SALT'] : ['SALT'], outcome ? [outcome] : []]);
    expect(story.basket(bekele)).toEqual([['SALT'], []]);
    expect(billOf(story.closedWith())).toBeLessThanOrEqual(13_156);
  });

  it('bills a higher price to a member that accepts it, even after the deadline', () => {
    const story = withCheese(cheese('1.8')).closedWith();
    story.takes([cheese('18'), salt]);
    expect(story.answers(['SALT']).refusal?.code).toBe('LINE_DOES_NOT_WAIT');
    story.answers(['CHEESE']);
    expect([billOf(story), story.round.billing?.borne.minor]).toEqual([11_800, 0]);
  });

  it('leaves an article off a member’s bill if the member has not accepted its higher price', () => {
    const story = withCheese(cheese('1.8')).closedWith();
    story.takes([cheese('18'), salt]);
    expect(billOf(story)).toBe(1000);
    expect([story.answers(['CHEESE']), story.takes([salt])].map(({ refusal }) => refusal?.code)).toEqual([
      'ROUND_ORDERED',
      'ROUND_ORDERED',
    ]);
  });

  it('offers new articles, and none that is sold out', () => {
    const story = withCheese(cheese('18'));
    story.takes([article('BRIE', '9'), salt]);
    expect(story.fill(ama, { CHEESE: 1 }).refusal?.code).toBe('ARTICLE_NOT_LISTED');
    story.fill(ama, { BRIE: 1 });
    expect(story.basket()).toEqual([['BRIE'], []]);
  });

  it('puts a line back in the basket when its price falls to the accepted one, unless the member has declined it', () => {
    const story = withCheese(cheese('18'));
    story.fill(bekele, { CHEESE: 1 });
    for (const articles of [[cheese('180'), salt], [salt], [cheese('19'), salt]]) story.takes(articles);
    expect(story.basket()).toEqual([['SALT'], ['DEARER']]);
    story.answers([], bekele);
    story.takes([cheese('18'), salt]);
    expect(story.basket()).toEqual([['CHEESE', 'SALT'], ['RESTORED']]);
    expect(story.basket(bekele)).toEqual([[], []]);
  });

  it('puts no line back in the basket of a member that has left the association', () => {
    const story = withCheese(cheese('18'));
    story.takes([article('BRIE', '9')]);
    story.does(EndMembership, { enterpriseId: ama, reason: 'Moved away.' });
    story.takes([cheese('18'), salt]);
    expect([story.basket(), story.basket(bekele)[0]]).toEqual([[[], []], ['SALT']]);
  });

  it('records each member’s commitment again in the analytics, at the new prices', () => {
    const story = withCheese(cheese('18'));
    story.takes([cheese('10'), article('SALT', '6')]);
    const facts = story.facts('committed');
    expect(facts.slice(2)).toMatchObject([
      { enterprise: ama, binding: true, value: etb(6000), supersedes: facts[0]?.id },
      { enterprise: bekele, binding: false, supersedes: facts[1]?.id },
    ]);
  });

  it('refuses baskets, phone orders and answers that were entered for an outdated price list', () => {
    const story = withCheese(cheese('1.8'));
    story.takes([cheese('18'), salt]);
    const seen = { enterpriseId: ama, version: 1 };
    const answers = [
      story.tries(SetBasket, { ...seen, lines: basketLines({ CHEESE: 6 }) }, delegateOf(ama)),
      story.tries(RecordPhoneOrder, { ...seen, lines: basketLines({ CHEESE: 6 }) }),
      story.tries(AnswerNewPrices, { ...seen, accepts: ['CHEESE'] }, delegateOf(ama)),
    ];
    expect(answers.map(({ refusal }) => refusal?.code)).toEqual(Array(3).fill('PRICES_CHANGED'));
  });

  it('refuses to apply a price list that is not the newest, or is already applied', () => {
    const story = withCheese(cheese('18'))
      .agreed([salt])
      .agreed([cheese('9'), salt]);
    const codes = [2, 3, 3].map((version) => story.tries(TakeNewerPrices, { version }).refusal?.code);
    expect(codes).toEqual(['NOT_THE_NEWEST_PRICES', undefined, 'NO_NEWER_PRICES']);
    expect(story.takes([salt], { expiresAt: later(story.world.now, days(1)) }).refusal?.code).toBe('NO_AGREED_PRICES');
  });

  it('refuses a yes to higher prices that exceeds the delegate’s mandate', () => {
    const story = withCheese(cheese('1.8'));
    const leader = delegateOf(memberId(9));
    const limited = delegateAppointed(leader, { enterpriseId: ama, scopes: ['COMMIT'] });
    story.world.tell(enterpriseStream(testAssociation, ama), {
      ...limited,
      data: { ...limited.data, most: etb(5000) },
    });
    story.takes([cheese('18'), salt]);
    const answer = (accepts: string[]) =>
      story.tries(AnswerNewPrices, { enterpriseId: ama, version: 2, accepts }, leader);
    expect([answer(['CHEESE']).refusal?.code, answer([]).refusal]).toEqual(['ABOVE_MANDATE', undefined]);
  });

  it('refuses new prices that would change a signed or phoned-in order that still awaits confirmation', () => {
    const story = withCheese(cheese('1.8'));
    const caller = story.members[2]!;
    story.does(RecordPhoneOrder, { enterpriseId: caller, lines: basketLines({ CHEESE: 1 }) });
    expect(story.takes([cheese('1.8')]).refusal).toBeUndefined();
    expect(story.takes([cheese('18')]).refusal?.code).toBe('PAPERS_AT_FORMER_PRICES');
    confirmWord(story);
    story.takesNewest();
    expect(story.basket(caller)).toEqual([[], ['DEARER']]);
    story.does(AnswerNewPrices, { enterpriseId: caller, accepts: ['CHEESE'], version: 3, evidence: story.paper });
    expect(story.takes([cheese('20')]).refusal?.code).toBe('PAPERS_AT_FORMER_PRICES');
    confirmWord(story);
    expect(story.basket(caller)).toEqual([['CHEESE'], []]);
  });

  const agreed = { freight: etb(1000), freeFrom: etb(50_000) };
  it.each<Partial<SupplyTerms>>([
    { freight: etb(1001) },
    { freightTaxRate: '0.2' },
    { freeFrom: etb(60_000) },
    { freightBy: 'WEIGHT' },
    { paidAhead: true },
    { slipFrom: etb(900) },
  ])('keeps the terms that members accepted when the new price list has the worse term %j', (dearer) => {
    const story = withCheese(cheese('18'), agreed);
    const { terms } = story.round;
    story.takes([cheese('18', { weight: '1' }), { ...salt, weight: '1' }], { ...agreed, ...dearer });
    expect([story.round.version, story.round.terms]).toEqual([2, terms]);
  });

  it('takes over a lower freight charge and a new minimum order', () => {
    const story = withCheese(cheese('18'), agreed);
    story.takes([cheese('18'), salt], { ...agreed, freight: etb(400), minimumOrder: etb(100) });
    expect([story.round.baskets.get(bekele)?.limit, story.round.terms.minimumOrder]).toEqual([900, etb(100)]);
  });

  it('reprices many large baskets completely, in several batches of events', () => {
    const listAt = (amount: string) => range(200).map((place) => article(`A${place}`, amount));
    const story = new RepricingStory({ members: 12 }).agreed(listAt('2')).opened();
    for (const member of story.members)
      story.fill(member, Object.fromEntries(listAt('2').map(({ code }) => [code, 1])));
    expect(story.takes(listAt('1')).events).toHaveLength(4);
    expect(story.round.repricing).toBeUndefined();
    expect([...story.round.baskets.values()].map(({ goods }) => goods)).toEqual(Array(12).fill(20_000));
  });
});

it('A member can accept an article’s higher price by naming an alias of its code', () => {
  const story = withCheese(article('CHEESE', '1.8'));
  story.takes([article('CHEESE', '18', { aliases: ['4711'] }), salt]);
  expect([story.answers(['4711']).refusal, story.basket()[0]]).toEqual([undefined, ['CHEESE', 'SALT']]);
});
