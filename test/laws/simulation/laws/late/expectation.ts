// Says what a debt's diary proves. Money has no name: if parts of a bill were paid, reversed and lowered, the diary may
// not say which part a later entry is for. So it gives bounds, which are equal in all plain cases.
import { sortBy, sumBy, uniq } from 'es-toolkit';
import { billsCovering, findOpenDispute } from '@jointly/domain';
import { countDaysLate, daysAfter, later, latest, sumMinor, type Instant } from '@jointly/kernel';
import { withoutClosedDays } from '../../deeds/closures';
import { isOutlay } from '../../books';
import { findDueDate, findLastMoment, listCredits } from '../../deeds/due-days';
import type { Item, Page } from './diary';
import type { Deadline, ShownDebt } from './shown-debt';

const daysToAnswer = 90;
/** After an objection, officers get as long again. */
const daysWithObjection = 180;

export type Bounds = readonly [least: number, most: number];

export interface Expectation {
  readonly debt: ShownDebt;
  readonly mustBeLate: boolean;
  readonly mayBeLate: boolean;
  /** Whether some of it is written off, or was paid by others. Law 11 judges that. */
  readonly isGivenUp: boolean;
  readonly overdue: Bounds;
  readonly daysLate: Bounds;
}

const isOfRecord = ({ action }: Item): boolean => action?.kind === 'recordedAction';

const sumOf = (bills: readonly Item[], amount: 'left' | 'open') => sumBy(bills, (bill) => bill[amount]);
const sumUnsigned = (bills: readonly Item[]) =>
  sumBy(bills, ({ left, observed }) => (left > 0 ? (observed?.unsigned ?? 0) : 0));
const listAllCredits = ({ account }: Page, bills: readonly Item[]) =>
  bills.flatMap((bill) => listCredits(account, bill));

const findPart = ({ records, account }: Page, { action }: Item) =>
  records
    .find(({ recordId }) => recordId === action?.id)
    ?.current?.parts.find(({ enterpriseId }) => enterpriseId === account.whose.party.id);

/** If officers uphold the very row that the member had confirmed, that confirmation holds again. */
function findAnswer(page: Page, bill: Item) {
  const { answer, confirmed } = findPart(page, bill) ?? {};
  return answer === 'UPHELD' && confirmed ? 'CONFIRMED' : answer;
}

/** A member confirms what it was billed by then, and not a later increase. An objection takes that back. */
export function isUnconfirmed({ diary, today }: ShownDebt, bill: Item): boolean {
  if (!isOfRecord(bill)) return false;
  if (isOutlay(bill) || findAnswer(today, bill) === 'OBJECTED') return true;
  const lastObjection = diary.findLastIndex(({ objectedIds }) => objectedIds.includes(bill.action?.id));
  const pagesSince = diary.slice(Math.max(0, lastObjection));
  return !pagesSince.some((page) => page.to >= findTellingDate(bill) && findAnswer(page, bill) === 'CONFIRMED');
}

const findTellingDate = ({ countsFrom, datedAt }: Item): Instant => countsFrom ?? datedAt!;

/** Whether the member still has time to contradict the officers' word, or they to answer its objection or dispute. */
function isOnlyOfficersWord(debt: ShownDebt, bill: Item): boolean {
  const { today } = debt;
  if (!isUnconfirmed(debt, bill)) return false;
  if (findOpenDispute(today.account.items, bill)) return true;
  const endOfDay = (at: Instant) => findLastMoment(later(at, 1), debt.timeZone);
  let end = daysAfter(findTellingDate(bill), findAnswer(today, bill) === 'OBJECTED' ? daysWithObjection : daysToAnswer);
  for (const { closedAt, reopenedAt } of today.closures)
    if (daysAfter(end, 1) >= endOfDay(closedAt)) end = latest(end, daysAfter(endOfDay(reopenedAt), 7));
  return today.to <= end;
}

/** Lists the bills that a deadline was for, as they are today. Only a dispute can lift a deadline that has passed. */
function listBillsOf(debt: ShownDebt, { at, dueBy }: Deadline): Item[] {
  const { items } = debt.today.account;
  const page = debt.findPage(at);
  const undisputed = debt.listDueBy(page, dueBy).filter((bill) => !findOpenDispute(page.account.items, bill));
  return uniq([...debt.listDueBy(debt.today, dueBy), ...undisputed.map(({ itemId }) => items.get(itemId)!)]);
}

/** Says how much of what was shown at a deadline was really owed then, by all that is known today. */
function findReallyOwed(debt: ShownDebt, deadline: Deadline): Bounds {
  const { at, dueBy, shown } = deadline;
  const { today } = debt;
  const page = debt.findPage(at);
  const billsThen = debt.listDueBy(page, dueBy);
  const bills = listBillsOf(debt, deadline);
  const inTime = listAllCredits(today, bills).filter((entry) => entry.at <= at && entry.credit.kind !== 'WRITE_OFF');
  const most = Math.min(shown, sumOf(bills, 'left') - sumMinor(inTime));

  const knownThen = listAllCredits(page, billsThen);
  const sumCredit = (entries: typeof inTime, id: string) =>
    sumMinor(entries.filter(({ credit }) => credit.itemId === id));
  const enteredLater = sumBy(uniq(inTime.map(({ credit }) => credit.itemId)), (id) =>
    Math.max(0, sumCredit(inTime, id) - sumCredit(knownThen, id)),
  );
  const takenOff = Math.max(0, sumOf(billsThen, 'left') - sumOf(bills, 'left'));
  const excused = bills.filter((bill) => billsCovering(today.account.items, bill).some((named) => named.excused));
  return [Math.min(most, shown - enteredLater - takenOff) - sumUnsigned(bills) - sumOf(excused, 'left'), most];
}

/** A bill that a reversal postponed after a missed deadline may be overdue before its new due day. */
function findOverdue(debt: ShownDebt, deadlines: readonly Deadline[]): Bounds {
  const isCounted = (bill: Item) => !isOnlyOfficersWord(debt, bill);
  const pastDue = debt.listDueBy(debt.today, later(debt.today.to, -1)).filter(isCounted);
  const missed = deadlines.flatMap((deadline) => listBillsOf(debt, deadline)).filter(isCounted);
  const least = sumOf(pastDue, 'open') - debt.sumJustReopened() - sumUnsigned(pastDue);
  const everShown = sumBy(deadlines, ({ shown }) => shown);
  return [Math.max(0, least), Math.min(sumOf(uniq([...pastDue, ...missed]), 'open'), everShown)];
}

/** Counts the days until the member had paid what it owed at a deadline. It first pays what it was shown. */
function countDaysUntilPaid(debt: ShownDebt, deadline: Deadline, [least, most]: Bounds): Bounds {
  const { today } = debt;
  const bills = listBillsOf(debt, deadline);
  const credits = listAllCredits(today, bills).filter(
    ({ at, credit }) => at > deadline.at && credit.kind !== 'WRITE_OFF',
  );
  function countDays(owed: number, settlements: typeof credits): number {
    let rest = owed;
    const last = sortBy(settlements, ['at']).find(({ minor }) => (rest -= minor) <= 0);
    if (owed <= 0) return 0;
    const until = findLastMoment(later(last?.at ?? today.to, 1), debt.timeZone);
    const end = withoutClosedDays(deadline.at, until, today.closures, debt.timeZone);
    // Days are counted to noon, so that a change of the clocks leads into no other day.
    return countDaysLate(deadline.at, daysAfter(end, -0.5));
  }
  // A payment may be for another due date of the debt, or take the place of the entry that it corrects.
  const isPlain = (bill: Item) => findDueDate(today.account, bill) === findDueDate(today.account, bills[0]!);
  const hasCorrection = credits.some(({ credit }) => debt.listReplacedIds(credit).length > 0);
  const all = sumMinor(credits) + sumBy(bills, ({ open, lost }) => open + lost);
  return [
    countDays(least, credits),
    countDays(most > 0 && (hasCorrection || !bills.every(isPlain)) ? all : most, credits),
  ];
}

export function expectOf(debt: ShownDebt): Expectation {
  const deadlines = debt.listMissedDeadlines();
  const owed = deadlines.map((deadline) => findReallyOwed(debt, deadline));
  const delays = deadlines.map((deadline, nth) => countDaysUntilPaid(debt, deadline, owed[nth]!));
  const findLongest = (side: 0 | 1) => Math.max(0, ...delays.map((delay) => delay[side]));
  return {
    debt,
    daysLate: [findLongest(0), findLongest(1)],
    mustBeLate: owed.some(([least]) => least > 0),
    mayBeLate: owed.some(([, most]) => most > 0),
    isGivenUp: listAllCredits(debt.today, debt.bills).some(
      ({ credit }) => credit.kind === 'WRITE_OFF' || Boolean(credit.payer ?? credit.guaranteed),
    ),
    overdue: findOverdue(debt, deadlines),
  };
}
