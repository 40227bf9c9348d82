// Mediators can lower any of the charges for a use. Their credit note then bears the tax of the use's present bill.
import { Map } from 'immutable';
import { partId } from '@jointly/kernel';
import { describeHire } from '../../../billing/hire';
import { calculateGrossAmounts } from '../../../invoices/decision-lines';
import type { Asset, Booking } from './asset';

type Bill = NonNullable<Booking['bill']>;

/** Notes the tax of a use's new bill for its charges. `use.bill` is the earlier bill. */
export function withTaxOfUse(asset: Asset, use: Booking, bill: Bill): Asset {
  const chargeIds = bill.invoiceId ? listOwnCharges(use, bill) : listInvoicesAtWrongRate(use, bill);
  if (chargeIds.length === 0 || bill.amount.minor === 0) return asset;
  const amounts = calculateGrossAmounts({ taxes: describeHire(bill, undefined).taxes, total: bill.amount });
  return { ...asset, taxedItems: (asset.taxedItems ?? Map()).merge(chargeIds.map((id) => [id, amounts] as const)) };
}

const listOwnCharges = (use: Booking, bill: Bill): string[] => [
  ...(bill.earlierChargeIds ?? []),
  use.bill?.chargeId ?? bill.chargeId,
  bill.chargeId,
];

/** A monthly invoice is one charge for many uses. It keeps its own tax, unless their rate is corrected. */
function listInvoicesAtWrongRate(use: Booking, { taxRate }: Bill): string[] {
  const { billingId, increases = [], enterpriseId } = use;
  if (!billingId || taxRate === use.bill?.taxRate) return [];
  const billingIds = [billingId, ...increases.map((increase) => increase.billingId)];
  return billingIds.map((id) => partId('charge', id, enterpriseId));
}
