import { allCommands } from '../../catalogue/catalogue';
import {
  ConsortiumStory,
  delegateOf,
  etb,
  memberId,
  paper,
  rulesWith,
  theCompany,
  treasurer,
  type Answer,
} from '../../testing';
import { CorrectShares, DraftStatutes, FoundConsortium } from '.';
import type { RuleName } from '../../book-owner/schemas';

const first = memberId(1);
const second = memberId(2);

/** A share costs 100. The first founder has signed for 50, and the second for 5. */
function founded(more: { readonly isPaidDirectly?: true } = {}): ConsortiumStory {
  const story = new ConsortiumStory({
    until: 'PROPOSED',
    members: 2,
    rules: rulesWith({ SHARE_PRICE: '100', VOTES_BY_SHARES: '1' }),
  });
  story.signs(first, 50);
  story.signs(second, 5);
  story.does(FoundConsortium, more);
  return story;
}

const records = (story: ConsortiumStory, shares: number) =>
  story.tries(CorrectShares, { enterpriseId: first, shares, evidence: paper });

function confirms(story: ConsortiumStory, { events }: Answer, actor = treasurer) {
  const [confirmation] = allCommands.filter(({ type }) => type === 'ConfirmConsortiumWord');
  const record = { consortiumId: story.id, enterpriseId: first, wordId: events.at(-1)?.data['wordId'] };
  return confirmation && story.world.ask(confirmation, record, actor).refusal?.code;
}

const corrects = (story: ConsortiumStory, shares: number) =>
  expect(confirms(story, records(story, shares))).toBeUndefined();

describe('A founder’s shares', () => {
  it.each([{}, { isPaidDirectly: true as const }])(
    'are corrected by two people who do not act for it (%j)',
    (payee) => {
      const story = founded(payee);
      const recorded = records(story, 5);
      expect([confirms(story, recorded, delegateOf(first)), story.owes(first)]).toEqual(['OWN_MATTER', 5_000_00]);
      confirms(story, recorded);
      expect([story.consortium.shares.get(first), story.owes(first)]).toEqual([5, 500_00]);
    },
  );

  it.each([5, 60])('leave nothing waiting for confirmation once they are corrected to %d', (shares) => {
    const story = founded();
    corrects(story, shares);
    expect(story.consortium.words.size).toBe(0);
  });

  it('can be corrected up and down, and the founder owes nothing for them if the registration deadline is missed', () => {
    const story = founded();
    for (const shares of [5, 8, 4]) corrects(story, shares);
    expect([story.consortium.shares.get(first), story.owes(first)]).toEqual([4, 400_00]);
    expect(story.wait(181).owes(first)).toBe(0);
  });

  it('that are corrected downwards after payment make the excess owed to the founder, not to the consortium', () => {
    const story = founded();
    story.pay(first, 2_000_00);
    corrects(story.registers(), 5);
    expect([story.owes(first), story.owes(theCompany)]).toEqual([-1_500_00, -500_00]);
  });

  it('that are corrected during a meeting change the founder’s votes in that meeting', () => {
    const story = founded();
    for (const member of [first, second]) story.pay(member, 500_00);
    story.begins(story.calls([{ subject: 'RESOLUTION', text: 'Open on Sundays?' }]));
    const votes = () => story.consortium.meetings.first()?.opened?.electorate.get(first);
    expect(votes()).toBe(0);
    corrects(story, 5);
    expect(votes()).toBe(5);
  });

  it('can’t be corrected once accounts that include them are approved', () => {
    const story = new ConsortiumStory();
    expect(records(story, 1).refusal?.code).toBe('SAME_SHARES');
    story.decides({ subject: 'APPROVE_ACCOUNTS', amount: etb(80_000) });
    expect(records(story, 2).refusal?.code).toBe('SHARES_STAND');
  });
});

test.each<[RuleName, string, string | undefined]>([
  ['SHARE_PRICE', '2000', undefined],
  ['SHARE_PRICE', '200000', 'TOO_FEW_MEMBERS'],
  ['EXIT_NOTICE_DAYS', '30', undefined],
  ['EXIT_NOTICE_DAYS', '300', 'TOO_FEW_MEMBERS'],
  ['NOTICE_DAYS', '14', undefined],
  ['MAJORITY', '2/4', undefined],
  ['MAJORITY', '2/3', 'TOO_FEW_MEMBERS'],
  ['OFFICERS_UP_TO', '500', 'TOO_FEW_MEMBERS'],
])('Founders sign again only after a change to their disadvantage: %s becomes %s', (rule, value, code) => {
  const story = new ConsortiumStory({ until: 'PROPOSED' });
  for (const member of [first, second]) story.signs(member);
  story.does(DraftStatutes, { statutesVersion: 1, rules: [{ rule, value, clause: 'art. 1' }] });
  expect(story.tries(FoundConsortium, {}).refusal?.code).toBe(code);
});
