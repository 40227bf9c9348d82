// Finds the invoices that a new one corrects, so that what disputes decided about them still counts.
import { sumBy, uniq } from 'es-toolkit';
import { mostFormerDocuments } from '../../../accounts/events';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { Invoice, Purchase } from '../state/purchase';

/**
 * The numbers of the earlier papers that this one corrects. Suppliers often give a corrected invoice a new number.
 * - For an invoice, these are the supplier's invoices for the same kind of cost that were voided or credited in full.
 * - For a credit note, these are the invoice that it credits, and the voided credit notes of that invoice.
 */
export function findFormerNumbers({ invoices }: Purchase, invoice: Invoice): string[] {
  const { credits: creditedId } = invoice;
  if (creditedId !== undefined) {
    const isVoidedNote = (candidate: Invoice) =>
      candidate.voided && candidate.credits === creditedId && candidate.number !== invoice.number;
    // One place in the list is left for the credited invoice.
    const voidedNotes = listNumbers(invoices.filter(isVoidedNote)).slice(-(mostFormerDocuments - 1));
    return uniq([getOrThrow(invoices, creditedId).number, ...voidedNotes]);
  }
  if (invoice.voided) return [];
  return listNumbers(invoices.filter((candidate, id) => isAlike(invoice, candidate) && isTakenBack(invoices, id)));
}

/**
 * The numbers of invoices that may have replaced a wrong one before it was voided or credited. Together with the wrong
 * one they exceeded what was agreed, so another person approved them. That tells them apart from an invoice for a
 * further delivery, which needs no approval.
 */
export function findReplacingNumbers({ invoices }: Purchase, invoice: Invoice): string[] {
  const takenBack = findTakenBackInvoice(invoices, invoice);
  if (!takenBack) return [];
  return listNumbers(
    invoices.filter(
      (candidate) => isAlike(takenBack, candidate) && !candidate.voided && candidate.approval === 'GIVEN',
    ),
  );
}

/** The invoice itself if it is voided. For a credit note that is not voided, it is the credited invoice. */
function findTakenBackInvoice(invoices: Purchase['invoices'], invoice: Invoice): Invoice | undefined {
  if (invoice.credits === undefined) return invoice.voided ? invoice : undefined;
  return invoice.voided ? undefined : invoices.get(invoice.credits);
}

/** Whether an invoice was voided, or credited in full. */
export function isTakenBack(invoices: Purchase['invoices'], id: string): boolean {
  const { voided, total } = getOrThrow(invoices, id);
  if (voided) return true;
  const countedNotes = findCreditNotes(invoices, id).filter(({ approval }) => approval !== 'AWAITED');
  const credited = sumBy(countedNotes, (note) => -note.total.minor);
  return credited >= total.minor;
}

/** Whether the same supplier billed the same kind of cost under another number. */
const isAlike = (invoice: Invoice, candidate: Invoice): boolean =>
  candidate.supplierId === invoice.supplierId &&
  candidate.number !== invoice.number &&
  candidate.credits === undefined &&
  candidate.lines.some(({ kind }) => invoice.lines.some((line) => line.kind === kind));

/** The distinct numbers in sorted order. If there are more than an event can hold, the last ones are kept. */
const listNumbers = (invoices: Purchase['invoices']): string[] =>
  uniq([...invoices.map(({ number }) => number).values()])
    .sort()
    .slice(-mostFormerDocuments);

/** The credit notes for an invoice that were not voided. */
export const findCreditNotes = (invoices: Purchase['invoices'], id: string) =>
  [...invoices.values()].filter(({ credits, voided }) => credits === id && !voided);
