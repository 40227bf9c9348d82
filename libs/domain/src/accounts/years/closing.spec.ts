import { instant, money, type Instant } from '@jointly/kernel';
import { ChangeRules, ConfirmRules } from '../../parties/association/rule-changes';
import {
  ConsortiumStory,
  delegateOf,
  etb,
  idIn,
  memberId,
  officer,
  paper,
  secondTreasurer,
  Story,
  treasurer,
  type Answer,
} from '../../testing';
import { accountGroups, defaultAccountNumbers, groupOfAccount } from './groups';
import { CloseYear, ConfirmYearChange, RejectYearChange, ReopenYear, SetAccountNumbers } from './commands';

/** Midnight in Addis Ababa after this day. */
const endOf = (day: string): Instant => instant(`${day}T21:00:00Z`);
const [end2026, end2027, end2028] = ['2026', '2027', '2028'].map((year) => endOf(`${year}-12-31`)) as [
  Instant,
  Instant,
  Instant,
];

function inFebruary(year: number): Story {
  const story = new Story();
  story.world.now = instant(`${year}-02-01T08:00:00Z`);
  return story;
}

const closes = (story: Story, yearEndsAt: Instant, more = {}) =>
  story.tries(CloseYear, { yearEndsAt, cashCounted: etb(120), ...more }, treasurer);
const reopens = (story: Story, yearEndsAt: Instant) =>
  story.tries(ReopenYear, { yearEndsAt, reason: 'An invoice came late.' }, treasurer);
const changeIn = (proposed: Answer) => ({ yearChangeId: idIn(proposed, 'yearChangeId') });
const approve = (story: Story, proposed: Answer) =>
  story.does(ConfirmYearChange, changeIn(proposed), secondTreasurer).events[0]!;

describe('Closing a financial year', () => {
  it('takes effect once another person who keeps the books approves it', () => {
    const story = inFebruary(2027);
    const proposed = closes(story, end2026, { note: 'Counted twice.', evidence: paper });
    const refusals = [treasurer, delegateOf(memberId(1))].map(
      (person) => story.tries(ConfirmYearChange, changeIn(proposed), person).refusal?.code,
    );
    expect(refusals).toEqual(['SAME_PERSON', 'NOT_PERMITTED']);
    expect(approve(story, proposed)).toMatchObject({
      type: 'YearClosed',
      data: { yearStartsAt: endOf('2025-12-31'), yearEndsAt: end2026, statementNumber: 1 },
    });
  });

  it('is possible only once, after the year has ended and the year before it is closed', () => {
    const story = inFebruary(2029);
    expect(closes(story, endOf('2029-12-31')).refusal?.code).toBe('YEAR_NOT_OVER');
    expect(closes(story, instant('2027-01-01T00:00:00Z')).refusal?.code).toBe('NOT_A_YEAR_END');
    approve(story, closes(story, end2026));
    const refusals = [endOf('2025-12-31'), end2026, end2028, end2027].map((end) => closes(story, end).refusal?.code);
    expect(refusals).toEqual(['YEAR_ALREADY_CLOSED', 'YEAR_ALREADY_CLOSED', 'EARLIER_YEAR_OPEN', undefined]);
  });

  it('is refused if the cash count is negative, in another currency, or dated too early or in the future', () => {
    const story = inFebruary(2027);
    const counts = [
      { cashCounted: etb(-1) },
      { cashCounted: money(0, 'USD') },
      { countedAt: endOf('2027-02-01') },
      { countedAt: endOf('2025-12-30') },
      { cashCounted: etb(0) },
    ];
    expect(counts.map((count) => closes(story, end2026, count).refusal?.field)).toEqual([
      'cashCounted',
      'cashCounted',
      'countedAt',
      'countedAt',
      undefined,
    ]);
  });

  it('can’t be proposed twice at a time, and the proposer can withdraw the proposal', () => {
    const story = inFebruary(2027);
    const proposed = closes(story, end2026);
    expect(closes(story, end2026).refusal?.code).toBe('YEAR_CHANGE_PENDING');
    story.does(RejectYearChange, changeIn(proposed), treasurer);
    expect(story.tries(ConfirmYearChange, changeIn(proposed), secondTreasurer).refusal).toBeDefined();
    expect(approve(story, closes(story, end2026)).data['statementNumber']).toBe(1);
  });

  it('covers a shorter year after the association has moved the start of its year', () => {
    const story = inFebruary(2029);
    approve(story, closes(story, end2026));
    const ruleChangeId = idIn(story.does(ChangeRules, { financialYearStartMonth: 7 }), 'ruleChangeId');
    story.does(ConfirmRules, { ruleChangeId }, treasurer);
    expect(closes(story, end2027).refusal?.code).toBe('NOT_A_YEAR_END');
    const years = ['2027-06-30', '2028-06-30'].map(
      (day) => approve(story, closes(story, endOf(day))).data['yearStartsAt'],
    );
    expect(years).toEqual([end2026, endOf('2027-06-30')]);
  });

  it('of a consortium is allowed to its officers, and refused to the association’s treasurer', () => {
    const story = new ConsortiumStory().elects();
    const closing = {
      book: story.id,
      yearEndsAt: endOf('2025-12-31'),
      cashCounted: money(0, story.currency),
    };
    expect(story.world.ask(CloseYear, closing, treasurer).refusal?.code).toBe('NOT_PERMITTED');
    expect(story.world.ask(CloseYear, closing, officer).events).toMatchObject([{ data: { book: story.id } }]);
  });
});

it('Reopening a financial year is refused unless it is the latest closed one', () => {
  const story = inFebruary(2028);
  expect(reopens(story, end2026).refusal?.code).toBe('NOT_LATEST_CLOSED_YEAR');
  for (const end of [end2026, end2027]) approve(story, closes(story, end));
  expect(reopens(story, end2026).refusal?.code).toBe('NOT_LATEST_CLOSED_YEAR');
  const proposed = reopens(story, end2027);
  expect(story.tries(ConfirmYearChange, changeIn(proposed), treasurer).refusal?.code).toBe('SAME_PERSON');
  expect(approve(story, proposed).type).toBe('YearReopened');
  expect(approve(story, closes(story, end2027)).data['statementNumber']).toBe(2);
});

describe('Account numbers', () => {
  it('are set by those who keep the books, and contain no blanks', () => {
    const story = new Story();
    const sets = (number: string, person = treasurer) =>
      story.tries(SetAccountNumbers, { numbers: [{ group: 'BANK', number }] }, person).refusal !== undefined;
    expect([sets('512.1'), sets('512  1'), sets('512', delegateOf(memberId(1)))]).toEqual([false, true, true]);
  });

  it('have a distinct default for each account group, including the categories of income and expenses', () => {
    expect(new Set(Object.values(defaultAccountNumbers)).size).toBe(accountGroups.length);
    expect(['revenue:dues', 'expense:bank_fees', 'reserve:legal'].map(groupOfAccount)).toEqual([
      'INCOME_DUES',
      'EXPENSE_BANK_FEES',
      'RESERVES',
    ]);
  });
});
