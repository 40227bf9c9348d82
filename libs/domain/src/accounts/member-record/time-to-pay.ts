// The one rule of lateness: a member is late if it was shown a debt, had its time to pay, and did not pay.
import { clamp, partition, sortBy, sumBy, uniq } from 'es-toolkit';
import { daysAfter, earliest, later, latest, sumMinor, type Instant } from '@jointly/kernel';
import { currentDueDate, type Item, type Items } from '../state/account';
import { isRefundOfRound, requireItemDate } from '../state/items';
import type { Counting } from './counting';
import { replacedReversalId } from '../state/item-ids';
import { billsOfDebt } from '../state/debts';
import { findHold } from '../state/disputed-bills';

/** An amount of a bill that one credit settled, or that is open. */
export interface Amount {
  readonly minor: number;
  /** When its time to pay ends. It is late once that day is over. */
  readonly dueAt: Instant;
  readonly lateAfter: Instant;
  readonly by?: Item;
  /** Set if that item replaced a wrong entry: how much the entry had hidden and, for a payment, since when. */
  readonly replaced?: { readonly minor: number; readonly since: Instant | undefined } | undefined;
  /** Set if a correction gave it back. It only proves that the member paid what it was shown. */
  readonly isFreed?: true;
  /** When it counts as paid or set off. Absent if it is open or was written off. */
  readonly settledAt?: Instant;
}

const daysAfterReopening = 7;
/** The postings of one correction reach the account within this time. */
const postingDelayMs = 3_600_000;

export const isSettledLate = ({ settledAt, lateAfter }: Amount): boolean =>
  settledAt !== undefined && settledAt > lateAfter;

/** The due date that the bill or mediators named. A reversal does not move it. */
export const findOwnDueDate = ({ dues, itemId }: Item): Instant | undefined =>
  dues.findLast(({ by }) => by === itemId)?.dueAt;

/** A reversal can postpone dues that were overdue already. They stay late by their earlier due date, unless a dispute held them then. */
export function findCountedDueDate(items: Items, bill: Item, counting: Counting): Instant | undefined {
  const { dues, observed } = bill;
  const dueAt = currentDueDate(items, bill);
  if (!counting.followsShown || observed) return dueAt;
  const missed = dues.slice(0, -1).find((due, nth) => {
    const { lateAfter } = findFirstDeadline(items, bill, due.dueAt, counting);
    const { undoes, postedAt = lateAfter } = items.get(dues[nth + 1]?.by ?? '') ?? {};
    return (
      undoes && listMissedDeadlines(bill, lateAfter, counting).some((at) => at < postedAt && !findHold(items, bill, at))
    );
  });
  return missed?.dueAt ?? dueAt;
}

/** A reversal's later due date still holds for each amount that was not overdue then. */
export function withReversalsDate(amount: Amount, items: Items, bill: Item, counting: Counting): Amount {
  const dueAt = currentDueDate(items, bill) ?? amount.dueAt;
  const { postedAt } = items.get(bill.dues.findLast((due) => due.dueAt === dueAt)?.by ?? '') ?? {};
  const isPostponed = postedAt && postedAt <= amount.lateAfter && amount.lateAfter < dueAt;
  return isPostponed ? { ...amount, dueAt, lateAfter: counting.lateAfter(dueAt) } : amount;
}

/** Lists the ends of the due day and of extra weeks at which the bill was shown as open, as it was a week before. */
function listMissedDeadlines(bill: Item, lateAfter: Instant, counting: Counting): Instant[] {
  const billedAt = bill.shown?.[0]?.at ?? lateAfter;
  const isShown = (at: Instant) => sumShown([bill], at) > 0;
  const endsOfWeeks = listReopenings([bill]).map(({ at }) => findEndOfWeek(at, counting));
  return [lateAfter, ...endsOfWeeks].filter(
    (at) => at >= lateAfter && isShown(at) && isShown(latest(billedAt, findWeekBefore(at, counting))),
  );
}

/** What is dated back counts from `countsFrom`. But a member must not pay for a treasurer who refunds crates late. */
export function dateSettlement(credit: Item, bill: Item, { followsShown, formulaVersion }: Counting): Instant {
  const date = credit.paidAt ?? requireItemDate(credit);
  if (followsShown && isRefundOfRound(credit)) {
    const billDate = requireItemDate(bill);
    return credit.action?.id === bill.action?.id ? earliest(billDate, bill.countsFrom ?? billDate) : date;
  }
  const isBelieved = formulaVersion <= 3 && credit.kind === 'PAYMENT';
  return isBelieved ? date : (credit.countsFrom ?? date);
}

export const findEndOfDay = (at: Instant, counting: Counting): Instant => counting.lateAfter(later(at, 1));

/** Counting from noon, a change of the clocks can't add a day. */
const findEndOfWeek = (at: Instant, counting: Counting): Instant =>
  counting.lateAfter(daysAfter(findEndOfDay(at, counting), daysAfterReopening - 0.5));

const findWeekBefore = (deadline: Instant, counting: Counting): Instant =>
  counting.lateAfter(daysAfter(deadline, -daysAfterReopening - 0.5));

/** Finds when the account first showed this due date for the bill's debt, and the date that it replaced. */
function findAnnouncement(items: Items, bill: Item, dueAt: Instant) {
  const isThatDate = (due: Item['dues'][number]) => due.dueAt === dueAt;
  const { dues, shown } = billsOfDebt(items, bill).find((item) => item.dues.some(isThatDate)) ?? bill;
  const nth = dues.findIndex(isThatDate);
  if (nth > 0) return { shownAt: items.get(dues[nth]?.by ?? '')?.postedAt, formerDueAt: dues[nth - 1]?.dueAt };
  // The member knew an opening balance from the earlier books.
  return bill.against === 'opening' ? {} : { shownAt: shown?.[0]?.at };
}

/** Gives a week if the due day was over when it was first shown, but no more time than a former due date gave. */
export function findFirstDeadline(items: Items, bill: Item, dueAt: Instant, counting: Counting) {
  const lateAfter = counting.lateAfter(dueAt);
  const { shownAt = lateAfter, formerDueAt } = findAnnouncement(items, bill, dueAt);
  // A payout becomes a debt without notice, when the credit that it paid is taken back.
  const isReopenedPayout = bill.kind === 'PAYMENT' && !findOwnDueDate(bill) && !formerDueAt && bill.shown;
  if (!counting.followsShown || (shownAt <= lateAfter && !isReopenedPayout)) return { dueAt, lateAfter };
  const endOfWeek = findEndOfWeek(shownAt, counting);
  const end = formerDueAt ? earliest(endOfWeek, counting.lateAfter(formerDueAt)) : endOfWeek;
  return end > lateAfter ? { dueAt: end, lateAfter: end } : { dueAt, lateAfter };
}

/** A credit replaces the wrong payment that it names. A backdated set-off replaces what was withdrawn with its entry. */
export function findReplaced(items: Items, credit: Item, bills: readonly Item[]): Amount['replaced'] {
  const reversal = items.get(replacedReversalId(credit.itemId));
  const replacedAt = credit.kind === 'OBLIGATION' ? credit.countsFrom : reversal?.postedAt;
  if (!replacedAt) return undefined;
  const postedBy = later(replacedAt, postingDelayMs);
  const minor = sumMinor(listReopenings(bills).filter(({ at }) => at >= replacedAt && at < postedBy));
  return reversal || minor > 0 ? { minor, since: items.get(reversal?.undoes ?? '')?.postedAt } : undefined;
}

function listReopenings(bills: readonly Item[]) {
  const changes = bills.flatMap(({ shown = [] }) =>
    shown.map(({ at, open }, nth) => ({ at, minor: open - (shown[nth - 1]?.open ?? open) })),
  );
  return sortBy(changes, ['at']).filter(({ minor }) => minor > 0);
}

export const sumShown = (bills: readonly Item[], time: Instant): number =>
  sumBy(bills, ({ shown }) => shown?.findLast(({ at }) => at <= time)?.open ?? 0);

/** Gives more time for what the account did not show at `lateAfter`, or a week before. A member first pays what it sees. */
export function withTimeToPay(amounts: Amount[], bills: readonly Item[], lateAfter: Instant, counting: Counting) {
  const [billedAt, ...changes] = bills.flatMap(({ shown = [] }) => shown.map(({ at }) => at)).sort();
  // An opening balance was known before it reached the account.
  if (!billedAt || billedAt > lateAfter) return amounts;
  const hiddenAt = (at: Instant) => calculateHidden(amounts, bills, at);
  const endOfDay = (at: Instant) => findEndOfDay(at, counting);
  const weekBefore = latest(billedAt, findWeekBefore(lateAfter, counting));
  // A bill with less than a week to pay must be shown for all of its first day.
  const firstDayEndsAt = latest(weekBefore, endOfDay(billedAt));
  const gaps = listReopenings(bills).flatMap(({ at }) =>
    at > weekBefore && at <= firstDayEndsAt ? later(at, -1) : [],
  );
  const laterChanges = changes.filter((at) => at > (gaps[0] ?? firstDayEndsAt));
  const hidden = Math.max(...[...gaps, firstDayEndsAt, lateAfter].map(hiddenAt));
  if (hidden <= 0) return amounts;
  return postponeHidden(amounts, { hidden, hiddenAt, lateAfter, days: uniq(laterChanges.map(endOfDay)) }, counting);
}

interface Hiding {
  /** How much was hidden at the first deadline, `lateAfter`, or a week before. */
  readonly hidden: number;
  readonly hiddenAt: (at: Instant) => number;
  readonly lateAfter: Instant;
  /** The ends of the days on which the bills changed. */
  readonly days: readonly Instant[];
}

/** Gives each hidden amount a week from the day on which it reappeared. */
function postponeHidden(amounts: Amount[], { hidden, hiddenAt, lateAfter, days }: Hiding, counting: Counting) {
  // A late correction takes the place of the entry that hid the amount.
  const isCorrection = (amount: Amount) => Boolean(amount.replaced) && isSettledLate({ ...amount, lateAfter });
  let waiting = sortBy(amounts, [
    (amount) => (isCorrection(amount) ? 1 : 0),
    ({ settledAt, by }) => {
      const endedAt = settledAt ?? by?.postedAt;
      return endedAt ? Date.parse(endedAt) : Infinity;
    },
  ]);
  const corrections: Amount[] = [];
  let deadlines = [lateAfter];
  for (const day of days) {
    const deadline = findEndOfWeek(day, counting);
    // Once a correction has settled its amount, further weeks go to the rest.
    const [corrected, rest] = partition(
      postponeLast(waiting, hidden, deadline),
      (amount) =>
        isCorrection(amount) && amount.lateAfter === deadline && !isSettledLate({ ...amount, lateAfter: day }),
    );
    corrections.push(...corrected);
    waiting = rest;
    // What is hidden at a coming deadline waits for its next reopening.
    deadlines = [...deadlines.filter((at) => at > day), deadline];
    hidden = Math.min(hidden - sumMinor(corrected), Math.max(hiddenAt(day), ...deadlines.map(hiddenAt)));
  }
  return [...waiting, ...corrections];
}

/** Calculates how much more was owed at a time than the account showed. */
function calculateHidden(amounts: readonly Amount[], bills: readonly Item[], time: Instant): number {
  // An amount also reopens if it is billed again.
  const lastBilledAt = bills.at(-1)?.shown?.[0]?.at ?? time;
  const reopenedAt = listReopenings(bills).find(({ at }) => at > time)?.at ?? latest(time, lastBilledAt);
  const owedAmounts = amounts.filter(({ by, settledAt }) => {
    // A payment that was entered before the reopening paid what the account showed, whatever its date.
    const paysShown = by?.postedAt !== undefined && by.postedAt < reopenedAt;
    const endedAt = paysShown ? by.postedAt : (settledAt ?? by?.postedAt);
    return !endedAt || endedAt > time;
  });
  // What a wrong entry hid needs no more time if the right entry settled it in time.
  const corrected = sumBy(owedAmounts, (amount) => {
    const { minor = 0, since = time } = amount.replaced ?? {};
    return since <= time && !isSettledLate(amount) ? Math.min(minor, amount.minor) : 0;
  });
  return sumMinor(owedAmounts) - corrected - sumShown(bills, time);
}

/** Moves the deadline of so many minor units, taken from the end of the list. */
function postponeLast(amounts: readonly Amount[], minor: number, deadline: Instant): Amount[] {
  let remainingAmount = sumMinor(amounts) - minor;
  return amounts.flatMap((amount) => {
    const unmoved = clamp(remainingAmount, 0, amount.minor);
    remainingAmount -= unmoved;
    const moved = { ...amount, minor: amount.minor - unmoved, dueAt: deadline, lateAfter: deadline };
    return [{ ...amount, minor: unmoved }, moved].filter((piece) => piece.minor > 0);
  });
}
