// Finds the bills that a payment names, by their ids or by the payment references in its text.
import { uniq } from 'es-toolkit';
import { findPaymentReferences } from '@jointly/kernel';
import { makePaymentReference } from '../rules/payment-reference';
import type { AccountState, Item } from '../state/account';
import { billsOfDebt } from '../state/debts';
import { isOnHold } from '../state/disputed-bills';
import { allItems } from '../state/items';
import type { PaymentInput } from './entries';

export const mostFurtherBills = 50;

type Naming = Pick<PaymentInput, 'direction' | 'advanceFor' | 'payer' | 'obligationId' | 'furtherObligationIds'>;

/**
 * Lists the chosen bills, and then the written-off debts whose references the payment has. If nobody chose a bill for a
 * member's payment, the references of its other undisputed bills count too.
 */
export function listPaidBills(state: AccountState, payment: Naming & { readonly reference: string }): string[] {
  const { direction, advanceFor, payer, obligationId, furtherObligationIds = [] } = payment;
  const chosenIds = obligationId === undefined ? [] : [obligationId, ...furtherObligationIds];
  const references = findPaymentReferences(payment.reference);
  if (state.status === 'ABSENT' || direction !== 'IN' || advanceFor || payer || references.length === 0)
    return chosenIds;
  const takesAnyBill = chosenIds.length === 0 && state.whose.party.kind === 'MEMBER';
  const isPayable = (item: Item) => item.kind === 'OBLIGATION' && !item.undoes && !isOnHold(state.items, item);
  const referredIds = allItems(state.items)
    .filter((item) => item.minor > 0 && (item.lost > 0 || (takesAnyBill && item.left > 0 && isPayable(item))))
    .map((bill) => billsOfDebt(state.items, bill).map(({ itemId }) => itemId))
    .filter((billIds) => !billIds.some((id) => chosenIds.includes(id)))
    .flatMap((billIds) => billIds.find((id) => references.includes(makePaymentReference(id))) ?? []);
  return [...chosenIds, ...uniq(referredIds)].slice(0, 1 + mostFurtherBills);
}
