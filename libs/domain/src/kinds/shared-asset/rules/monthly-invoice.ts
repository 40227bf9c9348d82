// Lists an enterprise's uses of a shared asset in one month on one invoice. Until then, their bills wait in
// `uninvoiced`.
import { sumBy } from 'es-toolkit';
import { ifSet, money, orThrow, partId, sumMinor, type Deadline, type Instant } from '@jointly/kernel';
import type { BilledLine } from '../../../invoices/content';
import type { SharedAssetEvent } from '../events';
import type { Asset, UninvoicedUse } from '../state/asset';
import { calculateBillDifference, calculateOwnersDifference, usesOfNextInvoice } from '../state/uninvoiced';
import { billedTime } from '../state/usage';
import { slotText } from './local-time';

/** Returns the time of the bill's invoice. Every bill that waits for an invoice has one. */
const requireInvoiceTime = ({ invoiceAt }: UninvoicedUse): Instant => orThrow(invoiceAt, 'the time of an invoice');

/** Returns the deadline of the next invoice only. The caller asks again after that invoice was issued. */
export function invoiceDue({ uninvoiced }: Asset): Deadline[] {
  const firstUse = uninvoiced?.[0];
  return firstUse ? [{ name: `invoice:${firstUse.chargeId}`, due: requireInvoiceTime(firstUse) }] : [];
}

export function invoiceEvent(asset: Asset): SharedAssetEvent {
  const uses = usesOfNextInvoice(asset);
  const firstUse = orThrow(uses[0], 'a use to invoice');
  // `member` says whether the enterprise is one. `credits` names an issued invoice that these bills lower.
  const { assetId, enterpriseId, member, chargeId, dueAt, tradedAt, credits: corrects } = firstUse;
  const lines = uses.map((use) => toLine(use, asset));
  const total = money(sumMinor(lines), asset.currency);
  const billingId = partId('billing', chargeId, 'month');
  // `tradedAt` is when the uses count in the books. `lastOf: 1` says that the billing has only this invoice.
  const content = { deliveredAt: tradedAt ?? requireInvoiceTime(firstUse), dueAt, lines, taxes: [], total, lastOf: 1 };
  const memberInvoice = { billingId, ...ifSet({ corrects }), ...content };
  const owner = firstUse.owner && {
    ...firstUse.owner,
    amount: money(sumBy(uses, calculateOwnersDifference), asset.currency),
  };
  const data = { assetId, enterpriseId, member, ...ifSet({ owner, tradedAt }), memberInvoice };
  return { type: 'UsesInvoiced', data };
}

/**
 * Returns the line of the invoice for a bill. For a corrected bill, the line has the difference to the earlier bill.
 */
function toLine(use: UninvoicedUse, { timeZone, bookings }: Asset): BilledLine {
  // A correction of the times that leaves the amount as it is queues no further bill.
  const booking = bookings.get(use.bookingId);
  const { replaces, quantity, rate, minimumApplied } = use;
  const isRateTimesQuantity = !replaces && !minimumApplied;
  const priceFields = isRateTimesQuantity && {
    quantity: quantity.value,
    unit: quantity.unit,
    unitPrice: orThrow(rate, 'the rate of a billed use').amount,
  };
  return {
    kind: 'OTHER',
    name: slotText(booking?.usage ? billedTime(booking) : use, timeZone),
    ...priceFields,
    ...(replaces && { isCorrection: true }),
    minor: calculateBillDifference(use),
  };
}
