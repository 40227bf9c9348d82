// The day on which the use of a shared machine counts in the books (`tradedAt`).
import { compact } from 'es-toolkit';
import { earliest, later, type Instant } from '@jointly/kernel';
import { moveDays } from '../../../accounts/settlement/moved-days';
import { creditor, memberParty } from '../../../accounts/settlement/postings';
import { dateTrade } from '../../../accounts/settlement/trade-day';
import type { Asset, Booking } from '../state/asset';
import { requireReturnTime } from '../state/usage';
import { periodEnd } from './local-time';

/**
 * Returns the time of the monthly invoice, if the booking is invoiced monthly. That is the last millisecond of the
 * month, so that December's uses count for the old year.
 */
export const findInvoiceTime = ({ timeZone }: Asset, use: Booking, billedAt: Instant): Instant | undefined =>
  use.isInvoicedMonthly ? later(periodEnd('MONTH', billedAt, timeZone), -1) : undefined;

/**
 * Dates the bill of a use. `use.bill` is its earlier bill, if this one is a correction.
 * - A use counts when the machine came back. If that time is corrected, its earlier bills move too.
 * - With monthly invoices, it counts at the end of that month, or at `invoiceAt` if that is earlier.
 * - A use on an issued invoice (`billingId`) keeps its day, since that invoice is one item for many uses.
 * - If the earlier bill is from a release that stored no `tradedAt`, its correction gets none either.
 */
export function dateUse(asset: Asset, use: Booking, invoiceAt: Instant | undefined) {
  const { bill, billingId, enterpriseId } = use;
  if (bill && (!bill.tradedAt || billingId)) return dateTrade([], bill);
  const returnedAt = requireReturnTime(use);
  const endOfMonth = findInvoiceTime(asset, use, returnedAt);
  if (invoiceAt && endOfMonth) return { tradedAt: earliest(invoiceAt, endOfMonth) };
  if (!bill) return { tradedAt: returnedAt };

  const action = { kind: 'sharedAsset', id: asset.assetId } as const;
  const parties = [...compact([enterpriseId, asset.owner.enterpriseId]).map(memberParty), creditor(action)];
  const sourceIds = [...(bill.earlierChargeIds ?? []), bill.chargeId];
  return { tradedAt: returnedAt, ...moveDays(action, [{ parties, sourceIds, from: bill.tradedAt, to: returnedAt }]) };
}
