// The bills that wait for a monthly invoice or for a credit note.
import { difference, partition, sumBy } from 'es-toolkit';
import type { Asset, UninvoicedUse } from './asset';

/** An invoice has no more lines than this. */
const mostLines = 1400;

const keyOf = ({ enterpriseId, invoiceAt, member, credits }: UninvoicedUse) =>
  [enterpriseId, invoiceAt, member, credits].join();

/** The bills on the next monthly invoice: the first one that waits, and the others of its enterprise and month. */
export function usesOfNextInvoice({ uninvoiced = [] }: Asset): UninvoicedUse[] {
  return uninvoiced.filter((use) => keyOf(use) === keyOf(uninvoiced[0]!)).slice(0, mostLines);
}

/** What a bill adds to the one that it replaces, in minor units. */
export const differenceOf = ({ amount, replaces }: Pick<UninvoicedUse, 'amount' | 'replaces'>): number =>
  amount.minor - (replaces?.amount.minor ?? 0);

/** The sum of the use's bills that are on no invoice yet, in minor units. */
export const sumUninvoiced = ({ uninvoiced = [] }: Asset, bookingId: string): number =>
  sumBy(uninvoiced, (use) => (use.bookingId === bookingId ? differenceOf(use) : 0));

/** A credit note comes before the month's invoices, and has all bills of its use that still wait. */
export function addUninvoiced({ uninvoiced = [] }: Asset, bill: UninvoicedUse): UninvoicedUse[] {
  const { bookingId, credits, invoiceAt, dueAt } = bill;
  if (!credits || !invoiceAt) return [...uninvoiced, bill];
  const [own, others] = partition(uninvoiced, (use) => use.bookingId === bookingId);
  const [credited, monthly] = partition(others, (use) => use.credits !== undefined);
  return [...credited, ...own.map((use) => ({ ...use, credits, invoiceAt, dueAt })), bill, ...monthly];
}

export function withNextInvoiceIssued(asset: Asset, billingId: string): Asset {
  const uses = usesOfNextInvoice(asset);
  const bookings = uses.reduce((all, { bookingId }) => {
    const booking = all.get(bookingId);
    return booking ? all.set(bookingId, { billingId, ...booking }) : all;
  }, asset.bookings);
  return { ...asset, bookings, uninvoiced: difference(asset.uninvoiced ?? [], uses) };
}
