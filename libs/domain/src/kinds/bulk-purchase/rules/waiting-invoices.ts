// An invoice that differs from the agreement waits for a second person's approval. These functions find such invoices,
// with their corrections and credit notes, and say what an approval puts into effect.
import { withInvoice } from '../state/evolve/settlement';
import type { Invoice, Purchase } from '../state/purchase';

export const isWaiting = (invoice: Invoice | undefined): boolean => invoice?.approval === 'AWAITED' && !invoice.voided;

/** Whether a second person approved the invoice, or let the association bear a part of it. */
export const tookTwoPeople = (invoice: Invoice | undefined): boolean =>
  invoice?.approval === 'GIVEN' || invoice?.isAbsorbed === true;

/** The invoice that stands until this waiting correction is approved. */
export function findStandingOriginal({ invoices }: Purchase, invoiceId: string): string | undefined {
  const correction = invoices.get(invoiceId);
  const original = invoices.get(correction?.corrects ?? '');
  return isWaiting(correction) && original && !original.voided ? correction?.corrects : undefined;
}

export const findWaitingCorrection = ({ invoices }: Purchase, invoiceId: string): string | undefined =>
  invoices.findKey((invoice) => isWaiting(invoice) && invoice.corrects === invoiceId);

export const listWaitingCreditNotes = ({ invoices }: Purchase, invoiceId: string): string[] =>
  [...invoices.filter((note) => isWaiting(note) && note.credits === invoiceId).keys()].sort();

/** The invoices that a correction replaces: one that counts at present, and one that waits for approval. */
export function findReplacedInvoices(purchase: Purchase, corrects: string | undefined) {
  if (corrects === undefined) return { counted: undefined, waiting: undefined };
  return isWaiting(purchase.invoices.get(corrects))
    ? { counted: findStandingOriginal(purchase, corrects), waiting: corrects }
    : { counted: corrects, waiting: findWaitingCorrection(purchase, corrects) };
}

/** The purchase once this invoice counts, with its credit notes and in place of the one that it corrects. */
export function withApproved(purchase: Purchase, invoiceId: string): Purchase {
  const original = findStandingOriginal(purchase, invoiceId);
  let changed = original === undefined ? purchase : withInvoice(purchase, original, { voided: true });
  for (const id of [invoiceId, ...listWaitingCreditNotes(purchase, invoiceId)])
    changed = withInvoice(changed, id, { approval: 'GIVEN' });
  return changed;
}
