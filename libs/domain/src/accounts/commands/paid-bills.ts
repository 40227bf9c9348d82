// Finds the bills that an incoming payment is meant for. The person who enters it can choose bills by their ids. The
// payment's text can also have payment references, which are numbers that identify a bill.
//
// A bill is an item of the kind OBLIGATION with `minor` above zero. `left` is the part that was not reversed, and
// `lost` the part that was written off. An item with `undoes` is a reversal, and no bill of its own. A "debt" is a
// first bill with all bills that replace or raise it.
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
 * member's payment, the references of its other undisputed bills count too. References don't count for an advance, nor
 * if another `payer` paid for the party.
 */
export function listPaidBills(state: AccountState, payment: Naming & { readonly reference: string }): string[] {
  const { direction, advanceFor, payer, obligationId, furtherObligationIds = [] } = payment;
  const chosenIds = obligationId === undefined ? [] : [obligationId, ...furtherObligationIds];
  const references = findPaymentReferences(payment.reference);
  if (state.status === 'ABSENT' || direction !== 'IN' || advanceFor || payer || references.length === 0)
    return chosenIds;
  const takesAnyBill = chosenIds.length === 0 && state.whose.party.kind === 'MEMBER';
  const isPayable = (item: Item) => item.kind === 'OBLIGATION' && !item.undoes && !isOnHold(state.items, item);
  const countsByReference = (bill: Item) => bill.lost > 0 || (takesAnyBill && bill.left > 0 && isPayable(bill));
  const referredIds = allItems(state.items)
    .filter((item) => item.minor > 0 && countsByReference(item))
    .map((bill) => billsOfDebt(state.items, bill).map(({ itemId }) => itemId))
    .filter((billIds) => !billIds.some((id) => chosenIds.includes(id)))
    .flatMap((billIds) => billIds.find((id) => references.includes(makePaymentReference(id))) ?? []);
  return [...chosenIds, ...uniq(referredIds)].slice(0, 1 + mostFurtherBills);
}
