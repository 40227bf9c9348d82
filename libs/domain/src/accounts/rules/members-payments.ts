// Decides which debts a member's payment settles, however late it is approved:
// 1. the bills that it names
// 2. the bills that were open on its own day
// 3. the bills that were written off
// 4. as credit, the bills that came later
//
// Disputed bills are settled only if they are named. A match records how much of a debt a payment or another credit has
// settled. Only debts that count for reliability have `observed`, and its `unsigned` is the amount for goods that the
// member did not sign for.
import { sortBy, uniq } from 'es-toolkit';
import { days, latest, later, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { currentDueDate, type Item, type OpenAccount } from '../state/account';
import { freeCredit, openItems } from '../state/balances';
import { firstBill } from '../state/continued-bills';
import { findHold, isExcused, isOnHold } from '../state/disputed-bills';
import { differenceId } from '../state/item-ids';
import { findKnownDate, inPostingOrder, itemsWithLoss } from '../state/items';
import { isUnconfirmed } from '../state/records';
import type { Draft } from './draft';
import { listDebtsSettledSince, makeRoom, sumOpenAt, type DatedCredit } from './later-credits';
import { replaceWriteOffs } from './write-offs';

/**
 * Whether the member's free credit can settle the item. That leaves out advances for a joint action (`bound`), the
 * items of another `payer`, such as a guarantor, and bills that a dispute has put on hold.
 */
function isPayable({ items }: OpenAccount, debt: Item): boolean {
  const { kind, minor, bound, payer } = debt;
  return minor > 0 && kind !== 'WRITE_OFF' && !bound && !payer && !isOnHold(items, debt);
}

export const listPayableDebts = ({ account }: Pick<Draft, 'account'>): Item[] =>
  openItems(account).filter((debt) => isPayable(account, debt));

/** Finds when money of this time met a debt: once the debt was billed, and not in dispute. */
function findMeeting({ items }: OpenAccount, debt: Item, at: Instant): Instant {
  const metAt = latest(at, findKnownDate(firstBill(items, debt)) ?? at);
  return findHold(items, debt, metAt)?.until ?? metAt;
}

const sortByDueDate = ({ items }: OpenAccount, debts: readonly Item[]): Item[] =>
  sortBy(debts, [(debt) => currentDueDate(items, debt) ?? debt.paidAt]);

/** Lists the payable debts that are open or written off, or that were settled after this time, by their due dates. */
function listDebtsSince(account: OpenAccount, at: Instant, now: Instant): Item[] {
  const writtenOffIds = itemsWithLoss(account.items).map(({ itemId }) => itemId);
  const ids = uniq([...account.open, ...writtenOffIds, ...listDebtsSettledSince(account, at, now)]);
  const debts = ids.map((id) => getOrThrow(account.items, id)).filter((debt) => isPayable(account, debt));
  return sortByDueDate(account, inPostingOrder(debts));
}

/** A bank gives only the day of a payment, so all debts that were billed on that day count too. */
const isKnownOnDay = (account: OpenAccount, debt: Item, paidAt: Instant): boolean =>
  findMeeting(account, debt, paidAt) < later(paidAt, days(1));

/** Lists the debts that were open on the day of a payment, each with what was `open` of it then. */
export const listDebtsOnDay = (account: OpenAccount, paidAt: Instant, now: Instant, countsFrom = paidAt): Item[] =>
  listDebtsSince(account, countsFrom, now)
    .filter((debt) => isKnownOnDay(account, debt, paidAt))
    .map((debt) => ({ ...debt, open: sumOpenAt(account, debt, countsFrom) }))
    .filter(({ open }) => open > 0);

/** Whether the first few of these amounts add up to the total. */
function beginWithTotal(amounts: readonly number[], total: number): boolean {
  let sum = 0;
  for (const minor of amounts) {
    sum += minor;
    if (sum === total) return true;
  }
  return false;
}

/**
 * Says how much of each debt a payment is meant for. The member can have meant one of three things:
 * 1. the agreed amounts, without goods that it did not sign for, records that it did not confirm, and excused bills
 * 2. only the agreed amounts of its bills from joint actions
 * 3. the whole amounts of all debts
 *
 * The first reading by which the payment settles some debts exactly is used. If none does, reading 1 is used.
 */
function chooseReading(account: OpenAccount, debts: readonly Item[], paid: number): (debt: Item) => number {
  const agreedAmount = (debt: Item) =>
    isExcused(account.items, debt) || isUnconfirmed(account, debt)
      ? 0
      : Math.max(0, debt.open - (debt.observed?.unsigned ?? 0));
  const reliabilityAmount = (debt: Item) => (debt.observed ? agreedAmount(debt) : 0);
  const wholeAmount = ({ open }: Item) => open;
  const readings = [agreedAmount, reliabilityAmount, wholeAmount];
  return readings.find((reading) => beginWithTotal(debts.map(reading), paid)) ?? agreedAmount;
}

/** What a credit has left. A payout that waits for approval keeps its part. */
const sumUsable = (draft: Draft, creditId: string): number =>
  draft.item(creditId).open && Math.min(draft.item(creditId).open, freeCredit(draft.account));

/** Settles what was open of a debt at the credit's time, up to a limit. @returns the credits that made room for it */
function settle(draft: Draft, debtId: string, { creditId, at }: DatedCredit, limit = Infinity): DatedCredit[] {
  const minor = Math.min(limit, sumUsable(draft, creditId));
  if (minor <= 0) return [];
  const settled = Math.min(minor, sumOpenAt(draft.account, draft.item(debtId), at));
  const freedCredits = makeRoom(draft, debtId, settled, at);
  draft.match(debtId, creditId, settled);
  return freedCredits;
}

/** Steps 2 and 3. @returns the credits that made room for the payment */
function matchPayment(draft: Draft, payment: DatedCredit, now: Instant): DatedCredit[] {
  const { creditId, at } = payment;
  const { paidAt = at, open } = draft.item(creditId);
  const debts = listDebtsOnDay(draft.account, paidAt, now, at);
  const meantAmount = chooseReading(draft.account, debts, open);
  const freedCredits = [
    ...debts.flatMap((debt) => settle(draft, debt.itemId, payment, meantAmount(debt))),
    ...debts.flatMap((debt) => settle(draft, debt.itemId, payment)),
  ];
  for (const debt of listDebtsSince(draft.account, at, now)) {
    if (sumUsable(draft, creditId) <= 0) break;
    if (isKnownOnDay(draft.account, debt, paidAt)) freedCredits.push(...recoverLoss(draft, debt.itemId, payment));
  }
  return freedCredits;
}

/** A later payment may have recovered the loss already. If it has not released its part yet, it makes room. */
function recoverLoss(draft: Draft, debtId: string, { creditId, at }: DatedCredit): DatedCredit[] {
  draft.match(debtId, creditId, sumUsable(draft, creditId));
  replaceWriteOffs(draft, debtId, creditId, draft.item(creditId).open - sumUsable(draft, creditId));
  const rest = sumUsable(draft, creditId);
  const freedCredits = makeRoom(draft, debtId, rest, at);
  draft.match(debtId, creditId, rest);
  return freedCredits;
}

/** Step 4. A set-off takes only this step, so it recovers no loss from before its time. */
function matchCredit(draft: Draft, credit: DatedCredit, now: Instant): DatedCredit[] {
  if (sumUsable(draft, credit.creditId) <= 0) return [];
  const debts = listDebtsSince(draft.account, credit.at, now);
  const inOrderOfMeeting = sortBy(debts, [(debt) => findMeeting(draft.account, debt, credit.at)]);
  return inOrderOfMeeting.flatMap(({ itemId }) => settle(draft, itemId, credit));
}

/** Lets each credit settle what it would have settled at its own time, the earliest first. So do those that it frees. */
export function matchInOrderOfTime(draft: Draft, credits: readonly DatedCredit[], now: Instant): void {
  const [credit, ...others] = sortBy(credits, ['at']);
  if (!credit) return;
  const { kind, open } = draft.item(credit.creditId);
  const freedByPayment = kind === 'PAYMENT' && open > 0 ? matchPayment(draft, credit, now) : [];
  matchInOrderOfTime(draft, [...others, ...freedByPayment, ...matchCredit(draft, credit, now)], now);
}

/** Undoes the matches of payments that named no bill and were made after this time, since they may have taken its bill. */
export function releaseLaterPayments(draft: Draft, at: Instant): DatedCredit[] {
  const { items, unnamedPayments = [] } = draft.account;
  const laterPayments = unnamedPayments.filter(({ itemId, paidAt }) => paidAt > at && !items.has(differenceId(itemId)));
  const matches = laterPayments
    .flatMap(({ itemId }) => draft.getMatches(itemId))
    .filter(({ debit, minor }) => {
      const debt = draft.item(debit);
      return minor > 0 && debt.kind === 'OBLIGATION' && !isOnHold(draft.account.items, debt);
    });
  if (matches.length > mostReleasedMatches) return [];
  for (const match of matches) draft.reduce(match, match.minor);
  return laterPayments.map(({ itemId, paidAt }) => ({ creditId: itemId, at: draft.item(itemId).countsFrom ?? paidAt }));
}

/** The most matches that are undone for one payment. The limit leaves room in the event to make them all again. */
const mostReleasedMatches = 100;
