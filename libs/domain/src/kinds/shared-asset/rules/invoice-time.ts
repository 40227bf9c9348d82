// Each use of a shared asset, such as an hour with a machine, has a bill. If the asset is invoiced monthly, a member's
// bills are collected for one invoice. This file decides when a new or corrected bill is invoiced.
import { later, type Instant, type Money } from '@jointly/kernel';
import type { Asset, Booking, UninvoicedUse } from '../state/asset';
import { findCreditedInvoices } from '../state/increases';
import { sumCharged } from '../state/uninvoiced';
import { requireReturnTime } from '../state/usage';
import { periodEnd } from './local-time';
import { findInvoiceTime } from './use-day';

export interface InvoiceTiming {
  /**
   * Set if a deadline bills the use, and not a person. The bill then goes on the invoice for the month of this time.
   */
  readonly billedAt?: Instant | undefined;
  /** Set if this use replaces a withdrawn use that was charged already. The bill is then invoiced at once. */
  readonly replacesCharge?: boolean;
}

type InvoicePlan = Pick<UninvoicedUse, 'invoiceAt' | 'credits' | 'cancelledIncreases' | 'isInvoicedAtOnce' | 'isLate'>;

/**
 * A bill waits for the end of its month, with these exceptions:
 * - If the use is on an issued invoice, a credit note or an increase comes at once.
 * - If an earlier bill of the use still waits, both go on the same invoice.
 * - If the month is over, the bill is invoiced at the end of the day. So a page of the logbook gives each member one
 *   invoice, and a typing mistake can still be corrected without a credit note.
 */
export function planMonthlyInvoice(
  asset: Asset,
  use: Booking,
  amount: Money,
  now: Instant,
  { billedAt, replacesCharge }: InvoiceTiming,
): InvoicePlan {
  const endOfMonth = findInvoiceTime(asset, use, billedAt ?? requireReturnTime(use));
  if (!endOfMonth) return {};
  const { billingId, bookingId } = use;
  // A use has a `billingId` once an invoice lists it, and `sumCharged` is what it was charged so far.
  if (amount.minor < sumCharged(asset, use)) return { invoiceAt: now, ...findCreditedInvoices(use, amount) };
  if (billingId || replacesCharge) return { invoiceAt: now, isInvoicedAtOnce: true };
  const waitingUntil = asset.uninvoiced?.find((bill) => bill.bookingId === bookingId)?.invoiceAt;
  if (waitingUntil) return { invoiceAt: waitingUntil };
  if (billedAt || now <= endOfMonth) return { invoiceAt: endOfMonth };
  return { invoiceAt: later(periodEnd('DAY', now, asset.timeZone), -1), isLate: true };
}
