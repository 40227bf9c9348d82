import { days, instant, later } from '@jointly/kernel';
import {
  Bookkeepers,
  delegateOf,
  etb,
  idIn,
  itemsOfBatch,
  lastYearEnd,
  memberId,
  morning,
  Story,
  treasurer,
  year2026,
} from '../../testing';
import { ProposeDues } from '.';
import { WriteOff } from '../commands/correcting';
import { memberParty } from '../settlement/postings';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);
const rates = [{ amount: etb(100) }];

function started() {
  const story = new Story();
  return { story, books: new Bookkeepers(story), debts: () => story.members.map((id) => story.owes(id)) };
}

describe('Dues', () => {
  it('are owed by every member once a second person approves, and are income of the book', () => {
    const { story, books, debts } = started();
    const run = books.proposeDues({ rates });
    expect([debts(), books.approve(run, treasurer).refusal?.code]).toEqual([[0, 0, 0], 'SAME_PERSON']);
    books.approve(run);
    expect([debts(), story.balance('revenue:dues')]).toEqual([[100_00, 100_00, 100_00], -300_00]);
    expect(books.approve(run).refusal?.code).toBe('ALREADY_DECIDED');
  });

  it('can’t be proposed by a member', () => {
    const { story, books } = started();
    expect(story.tries(ProposeDues, books.run({ rates }), delegateOf(first)).refusal?.code).toBe('NOT_PERMITTED');
  });

  it('are charged to each member at the first listed rate that fits its size and kind', () => {
    const { books, debts } = started();
    books.payers = [
      books.payers[0]!,
      { ...books.payers[1]!, size: 'SMALL' },
      { ...books.payers[2]!, size: 'SMALL', kind: 'FAMILY' },
    ];
    books.approve(
      books.proposeDues({ rates: [{ kind: 'FAMILY', amount: etb(0) }, { size: 'SMALL', amount: etb(250) }, ...rates] }),
    );
    expect(debts()).toEqual([100_00, 250_00, 0]);
  });

  it('are refused for a period that equals or overlaps one already charged, even if the first run still awaits approval', () => {
    const { story, books } = started();
    const stale = books.run({ rates });
    books.proposeDues({ rates });
    const december = { periodStartsAt: instant('2026-12-01T00:00:00Z'), periodEndsAt: instant('2027-02-01T00:00:00Z') };
    expect(books.proposeDues({ rates, ...december }).refusal?.code).toBe('NOBODY_TO_CHARGE');
    expect(story.tries(ProposeDues, stale, treasurer).refusal?.code).toBe('NOBODY_TO_CHARGE');
    expect(books.proposeDues({ rates, ...december, periodStartsAt: year2026.periodEndsAt }).refusal).toBeUndefined();
  });

  it('are charged only to a newly joined member if they are charged again for the same period', () => {
    const { story, books, debts } = started();
    const newcomer = { ...books.payers.pop()!, joinedAt: morning };
    const terms = { rates, joiningFee: etb(30) };
    books.approve(books.proposeDues(terms));
    books.payers.push(newcomer);
    books.approve(books.proposeDues(terms));
    expect(debts()).toEqual([100_00, 100_00, 130_00]);
    const next = { periodStartsAt: year2026.periodEndsAt, periodEndsAt: instant('2028-01-01T00:00:00Z') };
    books.approve(books.proposeDues({ ...terms, ...next, joinedSinceAt: morning }));
    expect([debts(), story.balance('revenue:joining_fees')]).toEqual([[200_00, 200_00, 230_00], -30_00]);
  });

  it('are dated within the period that they are for, whenever they are charged', () => {
    const { story, books } = started();
    const next = { periodStartsAt: year2026.periodEndsAt, periodEndsAt: instant('2028-01-01T00:00:00Z') };
    const last = { periodStartsAt: instant('2025-01-01T00:00:00Z'), periodEndsAt: year2026.periodStartsAt };
    for (const period of [last, year2026, next]) books.approve(books.proposeDues({ rates, ...period }));
    const dates = story.account(first).items.map(({ datedAt }) => datedAt);
    expect([...dates.values()]).toEqual([later(year2026.periodStartsAt, -1), morning, year2026.periodEndsAt]);
  });

  it('can be proposed again for the same period after a rejection', () => {
    const { books, debts } = started();
    const rejected = books.proposeDues({ rates });
    books.reject(rejected);
    expect(books.approve(rejected).refusal?.code).toBe('ALREADY_DECIDED');
    books.approve(books.proposeDues({ rates: [{ amount: etb(80) }] }));
    expect(debts()).toEqual([80_00, 80_00, 80_00]);
  });

  it('can be reversed by two people, and what a member had paid goes towards the corrected dues', () => {
    const { story, books, debts } = started();
    const run = books.proposeDues({ rates });
    books.approve(run);
    story.pay(first, 100_00);
    const reversal = books.proposeReversal(run);
    expect(
      [books.proposeReversal(run), books.approve(reversal, treasurer)].map(({ refusal }) => refusal?.code),
    ).toEqual(['REVERSAL_WAITS', 'SAME_PERSON']);
    books.approve(reversal);
    expect([debts(), story.balance('revenue:dues')]).toEqual([[-100_00, 0, 0], 0]);
    expect(books.proposeReversal(run).refusal?.code).toBe('NOTHING_TO_TAKE_BACK');
    books.approve(books.proposeDues({ rates: [{ amount: etb(80) }] }));
    expect([debts(), story.world.startOver()]).toEqual([[-20_00, 80_00, 80_00], []]);
  });

  it('can’t be cancelled for one member by a person who acts for that member', () => {
    const { story, books, debts } = started();
    const run = books.proposeDues({ rates });
    books.approve(run);
    story.grant(delegateOf(second), 'TREASURER');
    expect(books.proposeReversal(run, second, delegateOf(second)).refusal?.code).toBe('OWN_PAYMENT');
    const reversal = books.proposeReversal(run, second);
    expect(books.approve(reversal, delegateOf(second)).refusal?.code).toBe('OWN_PAYMENT');
    books.approve(reversal);
    books.reject(books.proposeReversal(run, third));
    expect(debts()).toEqual([100_00, 0, 100_00]);
  });

  it('leave no loss in the books if they are reversed after a write-off', () => {
    const { story, books } = started();
    const run = books.proposeDues({ rates });
    books.approve(run);
    story.world.now = later(morning, days(40));
    story.writeOff(first, itemsOfBatch(run)[0]!);
    books.approve(books.proposeReversal(run));
    expect([story.owes(first), story.balance('loss'), story.balance('revenue:dues')]).toEqual([0, 0, 0]);
  });

  it('for next year get a write-off dated in that year, even if they are written off now', () => {
    const { story, books } = started();
    const nextYear = { periodStartsAt: year2026.periodEndsAt, periodEndsAt: instant('2028-01-01T00:00:00Z') };
    const run = books.proposeDues({ rates, ...nextYear });
    books.approve(run);
    const lost = { party: memberParty(first), itemId: itemsOfBatch(run)[0]!, reason: 'It left.', beforeDue: true };
    const writeOff = story.confirm(story.world.ask(WriteOff, lost, treasurer));
    const reversal = story.reverse(first, idIn(writeOff, 'itemId'));
    const dates = [writeOff, reversal].map(({ events }) => events[0]!.data['datedAt']);
    expect(dates).toEqual([nextYear.periodStartsAt, nextYear.periodStartsAt]);
  });

  it('record no obligation facts for a member’s reliability when they are charged or paid', () => {
    const { story, books } = started();
    books.approve(books.proposeDues({ rates }));
    story.pay(first, 100_00);
    expect(
      story.world.facts().filter(({ fact }) => fact === 'obligationDue' || fact === 'obligationDischarged'),
    ).toEqual([]);
  });

  it.each([
    ['an empty period', { periodEndsAt: year2026.periodStartsAt }, 'INVALID_INPUT'],
    ['a due date that has passed', { dueAt: lastYearEnd }, 'DEADLINE_PASSED'],
    ['another currency', { rates: [{ amount: { ...etb(1), currency: 'USD' as never } }] }, 'WRONG_CURRENCY'],
  ])('are refused with %s', (_what, terms, code) => {
    expect(started().books.proposeDues({ rates, ...terms }).refusal?.code).toBe(code);
  });
});
