// The one rule of lateness: a member is late if it was shown a debt, had its time to pay, and did not pay.
// This file finds when that time ends. hidden-amounts.ts extends it for amounts that the account did not show.
//
// A bill's `dues` is the history of its due date. Each entry names the item `by` which that date was set: the bill
// itself, or the reversal of a payment, which reopens the bill and can give it a new date.
import { earliest, latest, type Instant } from '@jointly/kernel';
import { currentDueDate, type Item, type Items } from '../state/account';
import { billsOfDebt } from '../state/debts';
import { findHold } from '../state/disputed-bills';
import type { Amount } from './amount';
import { findEndOfWeek, findWeekBefore, type Calendar } from './calendar';
import { listReopenings, sumShown } from './shown-amounts';

export type Deadline = Pick<Amount, 'dueAt' | 'lateAfter'>;

/** The due date that the bill or mediators named. A reversal does not move it. */
export const findOwnDueDate = ({ dues, itemId }: Item): Instant | undefined =>
  dues.findLast(({ by }) => by === itemId)?.dueAt;

/**
 * Finds the end of the time to pay. A bill that is due on 1 March, but reaches the account on 10 March, has until 17
 * March. A due date that was moved into the past gives that week too, but no more time than the former date gave.
 */
export function findFirstDeadline(items: Items, bill: Item, dueAt: Instant, calendar: Calendar): Deadline {
  const lateAfter = calendar.lateAfter(dueAt);
  const { shownAt = lateAfter, formerDueAt } = findAnnouncement(items, bill, dueAt);
  // A payout becomes a debt without notice, when the credit that it paid is taken back.
  const isReopenedPayout = bill.kind === 'PAYMENT' && !findOwnDueDate(bill) && !formerDueAt && bill.shown;
  const getsWeek = shownAt > lateAfter || isReopenedPayout;
  if (!getsWeek) return { dueAt, lateAfter };
  const endOfWeek = findEndOfWeek(shownAt, calendar);
  const end = formerDueAt ? earliest(endOfWeek, calendar.lateAfter(formerDueAt)) : endOfWeek;
  return end > lateAfter ? { dueAt: end, lateAfter: end } : { dueAt, lateAfter };
}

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
 * Finds the due date by which a bill is judged, which is usually its present one. But a reversal can't make up for a
 * date that was missed already. Suppose that membership dues were due on 1 March and stay unpaid. In May, an officer
 * enters a payment and reverses it with a due date in July. The dues stay late since 1 March, unless they were disputed.
 */
export function findCountedDueDate(items: Items, bill: Item, calendar: Calendar): Instant | undefined {
  const presentDueAt = currentDueDate(items, bill);
  // Only debts outside joint actions need this. The bills of joint actions have `observed`, and keep their present date.
  if (bill.observed) return presentDueAt;
  const missed = bill.dues.find(({ dueAt }, index) => {
    const { undoes, postedAt: reversedAt } = items.get(bill.dues[index + 1]?.by ?? '') ?? {};
    const wasReplacedByReversal = undoes && reversedAt;
    if (!wasReplacedByReversal) return false;
    const { lateAfter } = findFirstDeadline(items, bill, dueAt, calendar);
    const isDisputed = (at: Instant) => findHold(items, bill, at);
    return listMissedDeadlines(bill, lateAfter, calendar).some((at) => at < reversedAt && !isDisputed(at));
  });
  return missed?.dueAt ?? presentDueAt;
}

/**
 * Lists the deadlines that the member missed. They are the end of the due day, and that of the week after each
 * reopening. A deadline is missed if the account showed the bill as open both then and a week before.
 */
function listMissedDeadlines(bill: Item, lateAfter: Instant, calendar: Calendar): Instant[] {
  const billedAt = bill.shown?.[0]?.at ?? lateAfter;
  const isShown = (at: Instant) => sumShown([bill], at) > 0;
  const endsOfWeeks = listReopenings([bill]).map(({ at }) => findEndOfWeek(at, calendar));
  return [lateAfter, ...endsOfWeeks].filter(
    (at) => at >= lateAfter && isShown(at) && isShown(latest(billedAt, findWeekBefore(at, calendar))),
  );
}

/**
 * A reversal's later due date still holds for each amount that was not overdue then. If a reversal of 10 May names
 * 1 July, a reopened amount with time until 17 May gets 1 July. One that was due in March stays late.
 */
export function withReversalsDate(amount: Amount, items: Items, bill: Item, calendar: Calendar): Amount {
  const dueAt = currentDueDate(items, bill) ?? amount.dueAt;
  const { postedAt: reversedAt } = items.get(bill.dues.findLast((due) => due.dueAt === dueAt)?.by ?? '') ?? {};
  const isPostponed = reversedAt && reversedAt <= amount.lateAfter && amount.lateAfter < dueAt;
  return isPostponed ? { ...amount, dueAt, lateAfter: calendar.lateAfter(dueAt) } : amount;
}
