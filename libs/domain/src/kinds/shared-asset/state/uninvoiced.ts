// If an asset's uses are invoiced monthly, their bills wait in the queue `uninvoiced` until the month ends. A corrected
// bill is queued too, and counts with its difference to the earlier bill. If the use is on an invoice that was
// issued already, an increase is invoiced at once. So is a credit, which names that invoice in `credits`.
import { difference, partition, sumBy } from 'es-toolkit';
import { ifSet } from '@jointly/kernel';
import type { Asset, Booking, UninvoicedUse } from './asset';
import { divideByInvoice, withInvoice } from './increases';

/** An invoice has no more lines than this. A bill needs one, or up to three if it states or corrects tax. */
const mostLines = 1400;

/** Bills with the same key go onto the same invoice. Uses of an earlier month get their own, which counts then. */
const buildInvoiceKey = ({ enterpriseId, invoiceAt, tradedAt = invoiceAt, member, credits }: UninvoicedUse) =>
  [enterpriseId, invoiceAt, tradedAt, member, credits].join();

/** The bills on the next monthly invoice: the first one that waits, and the others of its enterprise and month. */
export function usesOfNextInvoice({ uninvoiced = [] }: Asset): UninvoicedUse[] {
  const [firstUse] = uninvoiced;
  if (!firstUse) return [];
  const invoiceKey = buildInvoiceKey(firstUse);
  const uses = uninvoiced.filter((use) => buildInvoiceKey(use) === invoiceKey);
  return uses.slice(0, uses.some(({ tax, replaces }) => tax ?? replaces?.tax) ? mostLines / 3 : mostLines);
}

/** What a bill adds to the one that it replaces, in minor units. */
export const calculateBillDifference = ({ amount, replaces }: Pick<UninvoicedUse, 'amount' | 'replaces'>): number =>
  amount.minor - (replaces?.amount.minor ?? 0);

/** What a bill adds to the association's tax, in minor units. */
export const calculateTaxDifference = ({ tax, replaces }: Pick<UninvoicedUse, 'tax' | 'replaces'>): number =>
  (tax?.minor ?? 0) - (replaces?.tax?.minor ?? 0);

export const changesAmounts = (bill: Pick<UninvoicedUse, 'amount' | 'tax' | 'replaces'>): boolean =>
  calculateBillDifference(bill) !== 0 || calculateTaxDifference(bill) !== 0;

/** What a bill adds to the earnings of the asset's owner, in minor units. */
export const calculateOwnersDifference = ({ owner, replaces }: Pick<UninvoicedUse, 'owner' | 'replaces'>): number =>
  owner ? owner.amount.minor - (replaces?.ownersAmount.minor ?? 0) : 0;

/** The sum of the use's bills that are on no invoice yet, in minor units. */
export const sumUninvoiced = ({ uninvoiced = [] }: Asset, bookingId: string): number =>
  sumBy(uninvoiced, (use) => (use.bookingId === bookingId ? calculateBillDifference(use) : 0));

/** The part of the use's bill that is on the enterprise's account already, in minor units. */
export const sumCharged = (asset: Asset, { bookingId, bill }: Booking): number =>
  (bill?.amount.minor ?? 0) - sumUninvoiced(asset, bookingId);

const isIssuedAtOnce = (use: UninvoicedUse): boolean => use.credits !== undefined || use.isInvoicedAtOnce === true;

const isIssuedToday = (use: UninvoicedUse): boolean => isIssuedAtOnce(use) || use.isLate === true;

/**
 * Returns the queue with this bill added. A monthly bill goes to the end. A bill that is issued today goes before
 * all monthly bills, and takes along the bills of the same use that still wait.
 */
export function addUninvoiced({ uninvoiced = [] }: Asset, bill: UninvoicedUse): UninvoicedUse[] {
  const { bookingId, invoiceAt, dueAt, tradedAt } = bill;
  if (!isIssuedToday(bill) || !invoiceAt) return [...uninvoiced, bill];
  const [billsOfSameUse, otherBills] = partition(uninvoiced, (use) => use.bookingId === bookingId);
  const [earlierBills, laterBills] = partition(otherBills, bill.isLate ? isIssuedToday : isIssuedAtOnce);
  const steps = divideByInvoice(bill);
  const billsBroughtForward = billsOfSameUse.map((use) => ({
    ...use,
    ...ifSet({ credits: steps[0]?.credits, tradedAt }),
    invoiceAt,
    dueAt,
  }));
  return [...earlierBills, ...billsBroughtForward, ...steps, ...laterBills];
}

/** The waiting bills of a use count on the day of its corrected bill. */
export function withRedatedQueue(
  asset: Asset,
  { bookingId, replaces, tradedAt }: Omit<UninvoicedUse, 'start' | 'end'>,
): Asset {
  if (!replaces || !tradedAt || !asset.uninvoiced) return asset;
  return {
    ...asset,
    uninvoiced: asset.uninvoiced.map((use) => (use.bookingId === bookingId ? { ...use, tradedAt } : use)),
  };
}

/** Removes the bills of the next invoice from the queue, and notes the invoice's id on their bookings. */
export function withNextInvoiceIssued(asset: Asset, billingId: string): Asset {
  const uses = usesOfNextInvoice(asset);
  let { bookings } = asset;
  for (const bill of uses) {
    const booking = bookings.get(bill.bookingId);
    if (booking) bookings = bookings.set(bill.bookingId, withInvoice(booking, bill, billingId));
  }
  return { ...asset, bookings, uninvoiced: difference(asset.uninvoiced ?? [], uses) };
}
