// Mediators of a dispute can lower what a member was charged for using a shared asset, and their credit note must state
// the right tax. So the asset keeps `taxedItems`: for each charge on a member's account, its amounts at each rate of
// tax. If a use was billed as 120 at 20 %, a reduction of 60 then includes 10 of tax.
//
// A charge is either the bill of one use or a monthly invoice. After a correction, all charges for a use get the tax of
// its present bill.
import { Map } from 'immutable';
import { partId } from '@jointly/kernel';
import { describeHire } from '../../../billing/hire';
import { calculateGrossAmounts, noteTaxedItem } from '../../../invoices/decision-lines';
import type { RecordedSharedAssetEvent } from '../events';
import type { Asset, Booking, UninvoicedUse } from './asset';

type Bill = NonNullable<Booking['bill']>;
type Invoiced = RecordedSharedAssetEvent<'UsesInvoiced'>['data'];

/** Notes the tax of a use's new bill for its charges. `use.bill` is the earlier bill. */
export function withTaxOfUse(asset: Asset, use: Booking, bill: Bill): Asset {
  return withTaxOfBill(asset, bill.invoiceId ? listOwnCharges(use, bill) : listInvoicesAtWrongRate(use, bill), bill);
}

/**
 * Notes the tax of a monthly invoice. If the invoice corrects a use's rate, it states the whole new tax but only the
 * rise of the price. Its own proportions would then be wrong, so those of the use's bill are noted instead.
 * @param uses the bills on this invoice
 */
export function withTaxOfInvoice(asset: Asset, invoiced: Invoiced, uses: readonly UninvoicedUse[]): Asset {
  const { memberInvoice, enterpriseId } = invoiced;
  const toChargeId = (billingId: string) => partId('charge', billingId, enterpriseId);
  const noted = { ...asset, ...noteTaxedItem(asset, memberInvoice, toChargeId) };
  const isOnEarlierInvoice = ({ bookingId }: UninvoicedUse) =>
    asset.bookings.get(bookingId)?.billingId !== memberInvoice.billingId;
  const atNewRate = uses.findLast(
    (use) => use.replaces && use.replaces.taxRate !== use.taxRate && isOnEarlierInvoice(use),
  );
  const bill = atNewRate && asset.bookings.get(atNewRate.bookingId)?.bill;
  return bill ? withTaxOfBill(noted, [toChargeId(memberInvoice.billingId)], bill) : noted;
}

function withTaxOfBill(asset: Asset, chargeIds: readonly string[], bill: Bill): Asset {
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
