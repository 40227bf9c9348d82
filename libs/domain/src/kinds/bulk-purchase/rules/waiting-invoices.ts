// An invoice that differs from the agreement waits for a second person's approval. These functions find such invoices,
// with their corrections and credit notes, and say what an approval puts into effect.
import { withInvoice } from '../state/evolve/settlement';
import type { Invoice, Purchase } from '../state/purchase';

export const isWaiting = (invoice: Invoice | undefined): boolean => invoice?.approval === 'AWAITED' && !invoice.voided;

/** Whether a second person approved the invoice, or let the association bear a part of it. */
export const tookTwoPeople = (invoice: Invoice | undefined): boolean =>
  invoice?.approval === 'GIVEN' || invoice?.isAbsorbed === true;

/** If `invoiceId` is a waiting correction, returns the id of the invoice that counts until its approval. */
export function findStandingOriginal({ invoices }: Purchase, invoiceId: string): string | undefined {
  const correction = invoices.get(invoiceId);
  const originalId = correction?.corrects;
  if (!isWaiting(correction) || originalId === undefined) return undefined;
  const original = invoices.get(originalId);
  const stillCounts = original !== undefined && !original.voided;
  return stillCounts ? originalId : undefined;
}

export const findWaitingCorrection = ({ invoices }: Purchase, invoiceId: string): string | undefined =>
  invoices.findKey((invoice) => isWaiting(invoice) && invoice.corrects === invoiceId);

export const listWaitingCreditNotes = ({ invoices }: Purchase, invoiceId: string): string[] =>
  [...invoices.filter((note) => isWaiting(note) && note.credits === invoiceId).keys()].sort();

/**
 * Returns the ids of the invoices that a new correction replaces: `counted` counts at present, and `waiting` awaits
 * approval. Both exist if an earlier correction of the same invoice still waits. `corrects` may name either of them.
 */
export function findReplacedInvoices(purchase: Purchase, corrects: string | undefined) {
  if (corrects === undefined) return { counted: undefined, waiting: undefined };
  return isWaiting(purchase.invoices.get(corrects))
    ? { counted: findStandingOriginal(purchase, corrects), waiting: corrects }
    : { counted: corrects, waiting: findWaitingCorrection(purchase, corrects) };
}

/**
 * Returns the purchase as it will be once this invoice is approved. Its waiting credit notes are approved too, and the
 * invoice that it corrects is voided.
 */
export function withApproved(purchase: Purchase, invoiceId: string): Purchase {
  const original = findStandingOriginal(purchase, invoiceId);
  let changedPurchase = original === undefined ? purchase : withInvoice(purchase, original, { voided: true });
  for (const id of [invoiceId, ...listWaitingCreditNotes(purchase, invoiceId)])
    changedPurchase = withInvoice(changedPurchase, id, { approval: 'GIVEN' });
  return changedPurchase;
}
