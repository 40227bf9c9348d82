// The one rule of lateness: a member is late if it was shown a debt, had its time to pay, and did not pay.
// This file finds when that time ends. hidden-amounts.ts extends it for amounts that the account did not show.
//
// A bill's `shown` is the history of its open amount, and its `dues` the history of its due date. A bill is reopened
// when its open amount rises, for example because a payment is reversed. Such a reversal can also name a new due date.
// A payment that the bank returned is no part of `shown`, so it reopens nothing.
// `counting.lateAfter` gives the end of a due day. `counting.followsShown` is false only in formulas before version 6.
import { sortBy, sumBy } from 'es-toolkit';
import {
  days,
  daysAfter,
  daysBefore,
  earliest,
  later,
  latest,
  millisecondsBetween,
  type Instant,
} from '@jointly/kernel';
import { currentDueDate, type Item, type Items } from '../state/account';
import { isRefundOfRound, requireItemDate } from '../state/items';
import type { Counting } from './counting';
import { billsOfDebt } from '../state/debts';
import { findHold } from '../state/disputed-bills';

/** An amount of a bill that one credit settled, or that is open. */
export interface Amount {
  readonly minor: number;
  /** When its time to pay ends. It is late once that day is over. */
  readonly dueAt: Instant;
  /** The last moment of that day. */
  readonly lateAfter: Instant;
  /** The payment, set-off or write-off that settled it. Absent while it is open. */
  readonly by?: Item;
  /** Set if that item replaced a wrong entry: how much the entry had hidden and, for a payment, since when. */
  readonly replaced?: { readonly minor: number; readonly since: Instant | undefined } | undefined;
  /** Set if a correction gave it back. It only proves that the member paid what it was shown. */
  readonly isFreed?: true;
  /** When it counts as paid or set off. Absent if it is open or was written off. */
  readonly settledAt?: Instant;
}

const daysAfterReopening = 7;
/** Days are counted to noon, so that a change of the clocks can't lead into another day. */
const halfDay = 0.5;

export const isSettledLate = ({ settledAt, lateAfter }: Amount): boolean =>
  settledAt !== undefined && settledAt > lateAfter;

/** The due date that the bill or mediators named. A reversal does not move it. */
export const findOwnDueDate = ({ dues, itemId }: Item): Instant | undefined =>
  dues.findLast(({ by }) => by === itemId)?.dueAt;

/**
 * Finds the due date by which a bill is judged. That is its present one, with one exception for debts outside joint
 * actions, which lack `observed`. Membership dues were due on 1 March and stay unpaid. In May, an officer enters a
 * payment and reverses it with a due date in July. The dues stay late since 1 March, unless they were disputed then.
 */
export function findCountedDueDate(items: Items, bill: Item, counting: Counting): Instant | undefined {
  const { dues, observed } = bill;
  const dueAt = currentDueDate(items, bill);
  if (!counting.followsShown || observed) return dueAt;
  // A date counts as missed if a reversal set the next one only after a deadline had passed undisputed.
  const missed = dues.slice(0, -1).find((due, index) => {
    const { undoes, postedAt: reversedAt } = items.get(dues[index + 1]?.by ?? '') ?? {};
    if (!undoes || !reversedAt) return false;
    const { lateAfter } = findFirstDeadline(items, bill, due.dueAt, counting);
    return listMissedDeadlines(bill, lateAfter, counting).some((at) => at < reversedAt && !findHold(items, bill, at));
  });
  return missed?.dueAt ?? dueAt;
}

/**
 * A reversal's later due date still holds for each amount that was not overdue then. If a reversal of 10 May names
 * 1 July, a reopened amount with time until 17 May gets 1 July. One that was due in March stays late.
 */
export function withReversalsDate(amount: Amount, items: Items, bill: Item, counting: Counting): Amount {
  const dueAt = currentDueDate(items, bill) ?? amount.dueAt;
  const { postedAt: reversedAt } = items.get(bill.dues.findLast((due) => due.dueAt === dueAt)?.by ?? '') ?? {};
  const isPostponed = reversedAt && reversedAt <= amount.lateAfter && amount.lateAfter < dueAt;
  return isPostponed ? { ...amount, dueAt, lateAfter: counting.lateAfter(dueAt) } : amount;
}

/**
 * Lists the deadlines that the member missed. They are the end of the due day, and that of the week after each
 * reopening. A deadline is missed if the account showed the bill as open both then and a week before.
 */
function listMissedDeadlines(bill: Item, lateAfter: Instant, counting: Counting): Instant[] {
  const billedAt = bill.shown?.[0]?.at ?? lateAfter;
  const isShown = (at: Instant) => sumShown([bill], at) > 0;
  const endsOfWeeks = listReopenings([bill]).map(({ at }) => findEndOfWeek(at, counting));
  return [lateAfter, ...endsOfWeeks].filter(
    (at) => at >= lateAfter && isShown(at) && isShown(latest(billedAt, findWeekBefore(at, counting))),
  );
}

/** An item's date, or the time of its entry if the day of its trade was corrected to a later one. */
const findFirstDate = (item: Item): Instant =>
  earliest(requireItemDate(item), item.countsFrom ?? requireItemDate(item));

/**
 * Says from when a credit counts as having settled a bill. A backdated credit has `countsFrom`, and counts only from
 * then. A round's refund for crates counts from the day of that round's bill, however late the treasurer enters it.
 */
export function dateSettlement(credit: Item, bill: Item, { followsShown, formulaVersion }: Counting): Instant {
  const date = credit.paidAt ?? requireItemDate(credit);
  if (followsShown && isRefundOfRound(credit)) {
    if (credit.action?.id === bill.action?.id) return findFirstDate(bill);
    return formulaVersion > 6 ? findFirstDate(credit) : date;
  }
  const isBelieved = formulaVersion <= 3 && credit.kind === 'PAYMENT';
  return isBelieved ? date : (credit.countsFrom ?? date);
}

/** A deadline at midnight ends the day before. The added millisecond keeps an event at midnight in its own day. */
export const findEndOfDay = (at: Instant, counting: Counting): Instant => counting.lateAfter(later(at, 1));

/**
 * Days late are counted in steps of 24 hours from `lateAfter`. If the clocks changed before the payment, this moves
 * `lateAfter` by up to that hour. A bill due on 20 March and paid at 00:00 on 5 April is then 16 days late, and not 15.
 * @param until for an open amount, the time up to which its days are counted
 */
export function withCalendarDays(amount: Amount, counting: Counting, until = amount.settledAt): Amount {
  const { lateAfter } = amount;
  if (!counting.followsShown || !until || until <= lateAfter) return amount;
  const daysLate = Math.round(millisecondsBetween(lateAfter, findEndOfDay(until, counting)) / days(1));
  // Each deadline between these two gives `daysLate`.
  const first = daysBefore(until, daysLate);
  const last = later(first, days(1) - 1);
  return { ...amount, lateAfter: earliest(latest(first, lateAfter), last) };
}

export const findEndOfWeek = (at: Instant, counting: Counting): Instant =>
  counting.lateAfter(daysAfter(findEndOfDay(at, counting), daysAfterReopening - halfDay));

export const findWeekBefore = (deadline: Instant, counting: Counting): Instant =>
  counting.lateAfter(daysAfter(deadline, -daysAfterReopening - halfDay));

/** Finds when the account first showed this due date for the bill's debt, and the date that it replaced. */
function findAnnouncement(items: Items, bill: Item, dueAt: Instant) {
  const isThatDate = (due: Item['dues'][number]) => due.dueAt === dueAt;
  const { dues, shown } = billsOfDebt(items, bill).find((item) => item.dues.some(isThatDate)) ?? bill;
  const index = dues.findIndex(isThatDate);
  const formerDueAt = dues[index - 1]?.dueAt;
  if (formerDueAt) return { shownAt: items.get(dues[index]?.by ?? '')?.postedAt, formerDueAt };
  // The member knew an opening balance from the earlier books.
  return bill.against === 'opening' ? {} : { shownAt: shown?.[0]?.at };
}

/**
 * Finds the end of the time to pay. A bill that is due on 1 March, but reaches the account on 10 March, has until 17
 * March. A due date that was moved into the past gives that week too, but no more time than the former date gave.
 */
export function findFirstDeadline(items: Items, bill: Item, dueAt: Instant, counting: Counting) {
  const lateAfter = counting.lateAfter(dueAt);
  const { shownAt = lateAfter, formerDueAt } = findAnnouncement(items, bill, dueAt);
  // A payout becomes a debt without notice, when the credit that it paid is taken back.
  const isReopenedPayout = bill.kind === 'PAYMENT' && !findOwnDueDate(bill) && !formerDueAt && bill.shown;
  const getsWeek = shownAt > lateAfter || isReopenedPayout;
  if (!counting.followsShown || !getsWeek) return { dueAt, lateAfter };
  const endOfWeek = findEndOfWeek(shownAt, counting);
  const end = formerDueAt ? earliest(endOfWeek, counting.lateAfter(formerDueAt)) : endOfWeek;
  return end > lateAfter ? { dueAt: end, lateAfter: end } : { dueAt, lateAfter };
}

/** Lists when the open amount of a bill rose, and by how much. */
export function listReopenings(bills: readonly Item[]) {
  const changes = bills.flatMap(({ shown = [] }) =>
    shown.map(({ at, open }, nth) => ({ at, minor: open - (shown[nth - 1]?.open ?? open) })),
  );
  return sortBy(changes, ['at']).filter(({ minor }) => minor > 0);
}

/** Sums what the account showed as open at a time. */
export const sumShown = (bills: readonly Item[], time: Instant): number =>
  sumBy(bills, ({ shown }) => shown?.findLast(({ at }) => at <= time)?.open ?? 0);
