// Lists an enterprise's uses of a month on one invoice.
import { ifSet, money, partId, sumMinor, type Deadline } from '@jointly/kernel';
import type { BilledLine } from '../../../invoices/content';
import type { SharedAssetEvent } from '../events';
import type { Asset, UninvoicedUse } from '../state/asset';
import { differenceOf, usesOfNextInvoice } from '../state/uninvoiced';
import { ownersPart } from './billing';
import { slotText } from './local-time';

/** The next invoice only. The caller asks again after it was issued. */
export const invoiceDue = ({ uninvoiced = [] }: Asset): Deadline[] =>
  uninvoiced.slice(0, 1).map(({ chargeId, invoiceAt }) => ({ name: `invoice:${chargeId}`, due: invoiceAt! }));

export function invoiceEvent(asset: Asset): SharedAssetEvent {
  const uses = usesOfNextInvoice(asset);
  const { assetId, enterpriseId, member, chargeId, invoiceAt, dueAt, credits: corrects } = uses[0]!;
  const lines = uses.map((use) => toLine(use, asset));
  const total = money(sumMinor(lines), asset.currency);
  const billingId = partId('billing', chargeId, 'month');
  const content = { deliveredAt: invoiceAt!, dueAt, lines, taxes: [], total, lastOf: 1 };
  const memberInvoice = { billingId, ...ifSet({ corrects }), ...content };
  return { type: 'UsesInvoiced', data: { assetId, enterpriseId, member, ...ownersPart(asset, total), memberInvoice } };
}

/** The line of a corrected bill has the difference. */
function toLine(use: UninvoicedUse, { timeZone }: Asset): BilledLine {
  const { replaces, quantity, rate, minimumApplied } = use;
  const priced = !replaces &&
    !minimumApplied && { quantity: quantity.value, unit: quantity.unit, unitPrice: rate!.amount };
  return {
    kind: 'OTHER',
    name: slotText(use, timeZone),
    ...priced,
    ...(replaces && { isCorrection: true }),
    minor: differenceOf(use),
  };
}
