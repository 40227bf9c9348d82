// Decides which debts a member's payment settles if it names no bill (an "unnamed" payment), or if it is entered after
// payments that were made later.
import { sortBy } from 'es-toolkit';
import { days } from '@jointly/kernel';
import { currentDueDate, type Item } from '../state/account';
import { freeCredit, openItems } from '../state/balances';
import { firstBill, isExcused, isOnHold, ownCharges } from '../state/continued-bills';
import { differenceId } from '../state/item-ids';
import type { Draft } from './draft';

/**
 * The open debts that the member could know of when it paid, by their due dates. A bank gives only the day of a
 * payment.
 */
function debtsKnownAt({ account }: Draft, { paidAt = '' }: { readonly paidAt?: string }): Item[] {
  const { items } = account;
  const debts = openItems(account)
    .filter(({ kind, minor, bound, payer }) => minor > 0 && kind !== 'WRITE_OFF' && !bound && !payer)
    .filter((debt) => !isOnHold(items, debt));
  const endOfPaymentDay = Date.parse(paidAt) + days(1);
  const billedBefore = debts.filter((debt) => Date.parse(firstBill(items, debt).datedAt ?? paidAt) < endOfPaymentDay);
  return sortBy(billedBefore, [(debt) => currentDueDate(items, debt) ?? debt.paidAt]);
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
 * An unnamed payment settles what is due first. It leaves out goods that the member did not sign for, and bills that
 * mediators excused. But its amount can show that the member meant only its bills from joint actions, or everything:
 * the first of these three readings by which the payment settles some debts exactly is used.
 */
export function matchUnnamedPayment(draft: Draft, paymentId: string): void {
  const payment = draft.item(paymentId);
  const debts = debtsKnownAt(draft, payment);
  const agreedAmount = (debt: Item) =>
    isExcused(draft.account.items, debt) ? 0 : Math.max(0, debt.open - (debt.observed?.unsigned ?? 0));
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
  const later = unnamedPayments.filter(
    (payment) => payment.paidAt > paidAt && !items.has(differenceId(payment.itemId)),
  );
  const ids = sortBy(later, ['paidAt']).map(({ itemId }) => itemId);
  const matches = ids
    .flatMap((id) => draft.getMatches(id))
    .filter(({ debit, minor }) => {
      const debt = draft.item(debit);
      return minor > 0 && debt.kind === 'OBLIGATION' && !isOnHold(draft.account.items, debt);
    });
  if (matches.length > mostReleased) return [];
  for (const match of matches) draft.reduce(match, match.minor);
  return ids;
}

/**
 * Makes room on a bill for a payment that was made before a credit, such as rent or proceeds, was set off against it.
 */
export function releaseLaterSetOffs(draft: Draft, billId: string, paymentId: string): void {
  const { paidAt = '', open } = draft.item(paymentId);
  for (const match of draft.getMatches(billId).slice(-mostReleased).toReversed()) {
    const credit = draft.item(match.credit);
    // An earlier payment is set off when a later credit frees it, as the return of a prepayment does.
    const cause = draft.account.items.get(match.by);
    const isLater = [credit, cause].some(
      (item) => item?.kind === 'OBLIGATION' && item.minor < 0 && (item.datedAt ?? '') > paidAt,
    );
    const isLaterSetOff = match.debit === billId && isLater && !credit.guaranteed;
    // What an owner earns by its own use stays with that use.
    if (isLaterSetOff && ownCharges(draft.account.items, match.credit).length === 0)
      draft.reduce(match, open - draft.item(billId).open);
  }
}

/** The most matches that are undone for one payment. The limit leaves room in the event to make them all again. */
const mostReleased = 100;
