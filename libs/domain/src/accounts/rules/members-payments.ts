// Decides which debts a member's payment settles if it names no bill (an "unnamed" payment), or if it is entered after
// payments that were made later. A match records how much of a debt a payment or another credit has settled. Only debts
// that count for reliability have `observed`, and its `unsigned` is the amount for goods that the member did not sign
// for.
import { sortBy } from 'es-toolkit';
import { days } from '@jointly/kernel';
import { currentDueDate, type Item } from '../state/account';
import { freeCredit, openItems } from '../state/balances';
import { firstBill } from '../state/continued-bills';
import { findHold, isExcused, isOnHold } from '../state/disputed-bills';
import { differenceId } from '../state/item-ids';
import { findKnownDate } from '../state/items';
import { isUnconfirmed } from '../state/records';
import type { Draft } from './draft';

/**
 * Lists the open debts that the member's free credit can settle. It leaves out advances for a joint action (`bound`),
 * the items of another `payer`, such as a guarantor, and bills that a dispute has put on hold.
 */
export const listPayableDebts = ({ account }: Pick<Draft, 'account'>): Item[] =>
  openItems(account)
    .filter(({ kind, minor, bound, payer }) => minor > 0 && kind !== 'WRITE_OFF' && !bound && !payer)
    .filter((debt) => !isOnHold(account.items, debt));

/**
 * Lists the open debts that the member could know of when it paid, by their due dates. A bank gives only the day of a
 * payment, so all debts that were billed on that day count too. Those that stayed in dispute all day don't.
 */
function debtsKnownAt(draft: Draft, { paidAt }: Item): Item[] {
  if (!paidAt) return [];
  const { items } = draft.account;
  const endOfPaymentDay = Date.parse(paidAt) + days(1);
  const wasOnHold = (debt: Item) => Date.parse(findHold(items, debt, paidAt)?.until ?? paidAt) >= endOfPaymentDay;
  const debts = listPayableDebts(draft).filter((debt) => !wasOnHold(debt));
  const knownDebts = debts.filter(
    (debt) => Date.parse(findKnownDate(firstBill(items, debt)) ?? paidAt) < endOfPaymentDay,
  );
  return sortBy(knownDebts, [(debt) => currentDueDate(items, debt) ?? debt.paidAt]);
}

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
 * Matches an unnamed payment with the debts that are due first. The member can have meant one of three things:
 * 1. the agreed amounts, without goods that it did not sign for, records that it did not confirm, and excused bills
 * 2. only the agreed amounts of its bills from joint actions
 * 3. the whole amounts of all debts
 *
 * The first reading by which the payment settles some debts exactly is used. If none does, reading 1 is used.
 */
export function matchUnnamedPayment(draft: Draft, paymentId: string): void {
  const payment = draft.item(paymentId);
  const debts = debtsKnownAt(draft, payment);
  const agreedAmount = (debt: Item) =>
    isExcused(draft.account.items, debt) || isUnconfirmed(draft.account, debt)
      ? 0
      : Math.max(0, debt.open - (debt.observed?.unsigned ?? 0));
  const reliabilityAmount = (debt: Item) => (debt.observed ? agreedAmount(debt) : 0);
  const wholeAmount = ({ open }: Item) => open;
  const exactReading = [agreedAmount, reliabilityAmount, wholeAmount].find((reading) =>
    beginWithTotal(debts.map(reading), payment.open),
  );
  const meantAmount = exactReading ?? agreedAmount;
  for (const debt of debts) draft.match(debt.itemId, paymentId, Math.min(meantAmount(debt), freeCredit(draft.account)));
}

/**
 * Undoes the matches of unnamed payments that were made after this one, since they may have taken its bill.
 * @returns their ids, in the order in which they were made
 */
export function releaseLaterPayments(draft: Draft, { paidAt = '' }: { readonly paidAt?: string }): string[] {
  const { items, unnamedPayments = [] } = draft.account;
  const laterPayments = unnamedPayments.filter(
    (payment) => payment.paidAt > paidAt && !items.has(differenceId(payment.itemId)),
  );
  const ids = sortBy(laterPayments, ['paidAt']).map(({ itemId }) => itemId);
  const matches = ids
    .flatMap((id) => draft.getMatches(id))
    .filter(({ debit, minor }) => {
      const debt = draft.item(debit);
      return minor > 0 && debt.kind === 'OBLIGATION' && !isOnHold(draft.account.items, debt);
    });
  if (matches.length > mostReleasedMatches) return [];
  for (const match of matches) draft.reduce(match, match.minor);
  return ids;
}

/** The most matches that are undone for one payment. The limit leaves room in the event to make them all again. */
export const mostReleasedMatches = 100;
