// Builds the invoices for the uses of a shared asset. A monthly invoice lists an enterprise's uses of one month, whose
// bills wait in `uninvoiced` until then. A use that is charged by itself gets an invoice only if it bears tax.
import { omit, sortBy, sumBy } from 'es-toolkit';
import { groupBy, ifSet, money, orThrow, partId, type Deadline, type Instant } from '@jointly/kernel';
import { describeHire } from '../../../billing/hire';
import { invoiceTotal, type BilledTax, type MemberInvoice } from '../../../invoices/content';
import type { SharedAssetEvent } from '../events';
import type { Asset, Booking, UninvoicedUse } from '../state/asset';
import { calculateOwnersDifference, changesAmounts, usesOfNextInvoice } from '../state/uninvoiced';
import { billedTime, requireReturnTime } from '../state/usage';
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
  const parts = sortBy(uses, ['start']).map((use) => describeUse(use, asset));
  const lines = parts.flatMap((part) => part.lines);
  const taxes = sumTaxes(parts.flatMap((part) => part.taxes));
  const total = invoiceTotal(lines, taxes, asset.currency);
  const billingId = partId('billing', chargeId, 'month');
  // `tradedAt` is when the uses count in the books. `lastOf: 1` says that the billing has only this invoice.
  const content = { deliveredAt: tradedAt ?? requireInvoiceTime(firstUse), dueAt, lines, taxes, total, lastOf: 1 };
  const memberInvoice = { billingId, ...ifSet({ corrects }), ...content };
  const owner = firstUse.owner && {
    ...firstUse.owner,
    amount: money(sumBy(uses, calculateOwnersDifference), asset.currency),
  };
  const data = { assetId, enterpriseId, member, ...ifSet({ owner, tradedAt }), memberInvoice };
  return { type: 'UsesInvoiced', data };
}

/** Returns the invoice of a use that is charged by itself. Once it has one, each change of its bill gets a document. */
export function buildOwnInvoice(
  asset: Asset,
  use: Booking,
  bill: Omit<UninvoicedUse, 'start' | 'end'>,
): MemberInvoice | undefined {
  const corrects = use.bill?.invoiceId;
  if (corrects ? !changesAmounts(bill) : !bill.tax) return undefined;
  // An earlier bill without tax is on no invoice, so the first one states the whole use.
  const { lines, taxes } = describeUse({ ...(corrects ? bill : omit(bill, ['replaces'])), ...billedTime(use) }, asset);
  const total = invoiceTotal(lines, taxes, asset.currency);
  const content = { deliveredAt: requireReturnTime(use), dueAt: bill.dueAt, lines, taxes, total, lastOf: 1 };
  return { billingId: partId('billing', bill.chargeId, 'use'), ...ifSet({ corrects }), ...content };
}

/** Each use has its own rounded tax, so an invoice is the sum of its bills, and a use can be taken back exactly. */
const sumTaxes = (taxes: readonly BilledTax[]): BilledTax[] =>
  [...groupBy(taxes, ({ rate }) => rate)]
    .map(([rate, parts]) => ({ rate, net: sumBy(parts, ({ net }) => net), tax: sumBy(parts, ({ tax }) => tax) }))
    .filter(({ net, tax }) => net !== 0 || tax !== 0);

/** Returns the lines and the tax of a bill. Each line is named after the pieces and the time of the use. */
function describeUse(use: UninvoicedUse, { timeZone, bookings, currency }: Asset) {
  // A correction of the times that leaves the amount as it is queues no further bill.
  const booking = bookings.get(use.bookingId);
  const { replaces, quantity, rate, minimumApplied, owner } = use;
  const { lines, taxes } = describeHire({ ...use, ownersAmount: owner?.amount ?? money(0, currency) }, replaces);
  const isRateTimesQuantity = !replaces && !minimumApplied && lines.length === 1;
  const priceFields = isRateTimesQuantity && {
    quantity: quantity.value,
    unit: quantity.unit,
    unitPrice: orThrow(rate, 'the rate of a billed use').amount,
  };
  const time = slotText(booking?.usage ? billedTime(booking) : use, timeZone);
  const name = booking?.pieces ? `${booking.pieces} × ${time}` : time;
  return { lines: lines.map((line) => ({ ...line, name, ...priceFields })), taxes };
}
