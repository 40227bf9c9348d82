import * as fc from 'fast-check';
import { days, later, money, type ActionRef, type EnterpriseId } from '@jointly/kernel';
import { ConsortiumStory, memberId, testAssociation, rulesWith, supplierId, type Answer } from '../../testing';
import { accountStream } from '../../framework/streams';
import { openItems } from '../state/balances';

const shoemaker = memberId(1);
const second = memberId(2);
const cfa = (francs: number) => money(francs, 'XOF');
const advanceFor = (story: ConsortiumStory): ActionRef => ({ kind: 'consortium', id: story.id });

/** The bank pays out what the members decided to borrow. */
function borrows(francs = 600_000_000): ConsortiumStory {
  const rules = rulesWith({ SHARE_PRICE: '10000' });
  const story = new ConsortiumStory({ members: 3, currency: 'XOF', rules }).seats();
  const dueAt = later(story.world.now, days(1000));
  story.decides({ subject: 'BORROW', supplierId, amount: cfa(francs), dueAt });
  story.pay(supplierId, francs, { direction: 'IN', book: story.id });
  return story;
}

const lends = (story: ConsortiumStory, to: EnterpriseId, francs: number, more: object = {}): Answer => {
  const terms = { advanceFor: advanceFor(story), dueAt: later(story.world.now, days(365)), ...more };
  const entered = story.enter(to, francs, { direction: 'OUT', book: story.id, ...terms });
  return entered.refusal ? entered : story.confirm(entered);
};

/** The id of the payment, which comes first. */
const idOf = ({ events }: Answer): string => events[0]!.data['itemId'] as string;

const items = (story: ConsortiumStory, party: string) =>
  openItems(story.world.state(accountStream(testAssociation, party, story.id)));

describe('A loan that a consortium took', () => {
  it('is lent on to a member, who owes it in monthly parts and pays them back', () => {
    const story = borrows();
    const dueAt = '2027-01-01T00:00:00.000Z';
    expect(lends(story, shoemaker, 1_000_000, { dueAt, instalments: 3 }).refusal).toBeUndefined();
    expect(items(story, shoemaker).map(({ open, dues }) => [open, dues[0]?.dueAt.slice(0, 10)])).toEqual([
      [333_333, '2026-11-01'],
      [333_334, '2026-12-01'],
      [333_333, '2027-01-01'],
    ]);
    for (const part of [333_333, 333_334, 333_333]) story.pay(shoemaker, part, { book: story.id });
    expect(items(story, shoemaker)).toEqual([]);
  });

  it('can’t be lent on beyond the borrowed amount without the members’ approval', () => {
    const story = borrows(1_000_000);
    expect(lends(story, shoemaker, 600_000).refusal).toBeUndefined();
    expect(lends(story, second, 400_001).refusal?.code).toBe('NOT_APPROVED_BY_OWNER');
    expect(lends(story, second, 400_000).refusal).toBeUndefined();
  });

  it.each([
    [{ subject: 'INVEST' }, 'NOT_APPROVED_BY_OWNER'],
    [{}, undefined],
  ] as const)(
    'is not needed for a small loan to a member if a general spending limit of the officers covers it (limit’s scope: %j)',
    (scope, code) => {
      const limit = { rule: 'OFFICERS_UP_TO', value: '5000', clause: 'art. 20', ...scope } as const;
      const rules = rulesWith({ SHARE_PRICE: '10000' }, limit);
      const story = new ConsortiumStory({ members: 3, currency: 'XOF', rules }).seats();
      expect(lends(story, shoemaker, 5_000).refusal?.code).toBe(code);
    },
  );

  it('lowers the reliability of a member to whom it is lent on and who does not repay in time', () => {
    const story = borrows();
    const loan = idOf(lends(story, shoemaker, 500_000));
    story.world.now = later(story.world.now, days(400));
    story.world.tick(accountStream(testAssociation, shoemaker, story.id));
    expect(story.types()).toContain('ObligationLapsed');
    story.confirm(story.entersWriteOff(shoemaker, `${loan}_1`, story.id));
    expect(items(story, shoemaker)).toEqual([]);
    const recordedFacts = story.world.facts().filter((fact) => fact.fact === 'obligationDischarged');
    expect(recordedFacts.at(-1)).toMatchObject({ enterprise: shoemaker, outcome: '0' });
  });

  it('is cancelled if its payout is reversed, and the member’s repayments become credit', () => {
    const story = borrows();
    const loan = idOf(lends(story, shoemaker, 300_000, { instalments: 3 }));
    story.pay(shoemaker, 100_000, { book: story.id });
    story.reverse(shoemaker, loan, undefined, story.id);
    expect(items(story, shoemaker).reduce((sum, { minor, open }) => sum + Math.sign(minor) * open, 0)).toBe(-100_000);
    expect(lends(story, shoemaker, 600_000_000).refusal).toBeUndefined();
  });

  it('leaves only the member’s repayments as credit if its payout is reversed after a partial write-off', () => {
    const story = borrows();
    const loan = idOf(lends(story, shoemaker, 300_000, { instalments: 3 }));
    story.world.now = later(story.world.now, days(400));
    story.confirm(story.entersWriteOff(shoemaker, `${loan}_1`, story.id));
    story.pay(shoemaker, 100_000, { book: story.id });
    const open = () => items(story, shoemaker).flatMap((item) => (item.kind === 'WRITE_OFF' ? [] : item.minor));
    const reversal = idOf(story.reverse(shoemaker, loan, undefined, story.id));
    expect(open()).toEqual([-300_000]);
    story.reverse(shoemaker, reversal, undefined, story.id);
    expect(open()).toEqual([100_000]);
  });

  it.each([
    ['without a date', { dueAt: undefined }, 'INVALID_INPUT'],
    ['to itself, as if the member lent it', { direction: 'IN' }, 'INVALID_INPUT'],
    ['whose first part is due already', { instalments: 20 }, 'DEADLINE_PASSED'],
    ['by nobody who could lend it', { advanceFor: { kind: 'consortium', id: 'consortium_none' } }, 'NOT_FOUND'],
  ])('is not lent %s', (_how, more, code) => {
    expect(lends(borrows(), shoemaker, 1_000, more).refusal?.code).toBe(code);
  });

  it('is lent on in nearly equal instalments that add up to the amount lent', async () => {
    const story = borrows();
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 1_000_000 }), fc.integer({ min: 1, max: 11 }), (francs, instalments) => {
        const before = story.owes(second);
        const loan = idOf(lends(story, second, francs, { instalments }));
        const parts = items(story, second).flatMap(({ itemId, open }) => (itemId.startsWith(loan) ? open : []));
        expect(story.owes(second) - before).toBe(francs);
        expect(parts.reduce((sum, part) => sum + part, 0)).toBe(francs);
        expect(Math.max(...parts) - Math.min(...parts)).toBeLessThanOrEqual(1);
      }),
      { seed: 35, numRuns: 50 },
    );
  });
});
