// The rules for paying a supplier's bill in another currency. `foreignAmount` is what the supplier got, and `amount` is
// what that cost in the book's currency. The payment settles the bill at the rate at which the bill was recorded. The
// difference between the cost and the settled amount is a loss or a gain of the book.
import { inputRefusal, money, moneySchema, optional, orThrow, type Money, type Refusal } from '@jointly/kernel';
import { spendingRefusal } from '../../book-owner/spending';
import { refusal } from '../../framework/refusals';
import { amountSettledBy } from '../rules/exchange-difference';
import { findItem, type AccountState, type Item } from '../state/account';
import type { AccountRule } from './account-command';
import type { PaymentInput } from './entries';

export const foreignFields = {
  foreignAmount: optional(
    moneySchema,
    'For a supplier’s bill in another currency: what the supplier got in that currency. `amount` is what this cost. Requires `obligationId`. The exchange difference is the book’s income or expense. A bill that was recorded in the book’s currency is settled in full.',
  ),
};

/** A rate that differs by more than this factor is taken for a typing mistake. */
const widestRateChange = 3;

const requireBill = (state: AccountState, billId: string | undefined): Item =>
  orThrow(findItem(state, billId), 'the bill of a payment in another currency');

/** What a payment in another currency settles of its bill. Undefined for other payments. */
export function settledForeignAmount(state: AccountState, { foreignAmount, obligationId, amount }: PaymentInput) {
  return foreignAmount && money(amountSettledBy(foreignAmount, requireBill(state, obligationId)), amount.currency);
}

/** The refusal if less is open of the bill than the payment would settle. */
export function aboveBillRefusal(state: AccountState, billId: string, minor: number): Refusal | undefined {
  return minor > 0 && minor <= requireBill(state, billId).open ? undefined : refusal('ABOVE_FOREIGN_BILL');
}

function currencyRefusal(
  paidAmount: Money,
  costInBookCurrency: Money,
  { foreignAmount: billedAmount }: Item,
): Refusal | undefined {
  const field = 'foreignAmount';
  if (billedAmount && billedAmount.currency !== paidAmount.currency)
    return refusal('WRONG_CURRENCY', { currency: billedAmount.currency, field });
  if (paidAmount.currency === costInBookCurrency.currency)
    return inputRefusal(field, 'must be in another currency than the amount');
  return paidAmount.minor > 0 ? undefined : refusal('AMOUNT_NOT_POSITIVE', { field });
}

export const fitsForeignBill: AccountRule<PaymentInput> = ({ data }, state, known) => {
  const { foreignAmount, amount, party, direction, obligationId, furtherObligationIds, advanceFor } = data;
  if (!foreignAmount) return undefined;
  const bill = findItem(state, obligationId);
  const isPaymentToSupplier = party.kind === 'SUPPLIER' && direction === 'OUT';
  const isForOneBillOnly = !advanceFor && !furtherObligationIds?.length;
  if (!bill || !isPaymentToSupplier || !isForOneBillOnly)
    return inputRefusal('foreignAmount', 'can only be given for a payment of one bill of a supplier');
  const settledMinor = amountSettledBy(foreignAmount, bill);
  const billRefusal =
    currencyRefusal(foreignAmount, amount, bill) ?? aboveBillRefusal(state, bill.itemId, settledMinor);
  if (billRefusal) return billRefusal;
  if (amount.minor > settledMinor * widestRateChange || settledMinor > amount.minor * widestRateChange)
    return refusal('UNLIKELY_RATE', { worth: money(settledMinor, amount.currency) });
  // A loss is a cost of the book itself, for which a consortium has a limit.
  const loss = money(amount.minor - settledMinor, amount.currency);
  return loss.minor > 0 ? spendingRefusal(known, { total: loss }) : undefined;
};
