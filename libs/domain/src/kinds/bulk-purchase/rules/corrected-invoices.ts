// Finds out which invoices replace each other. A member may have disputed its part of a wrong invoice. What that
// dispute decided must carry over to the corrected invoice, which often has another number. So the member's charge
// lists the numbers of the related invoices.
import { sumBy, uniq } from 'es-toolkit';
import { mostFormerDocuments } from '../../../accounts/events';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { Invoice, Purchase } from '../state/purchase';

/**
 * Returns the numbers of the earlier invoices and credit notes that `invoice` corrects.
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

type NewInvoice = Pick<Invoice, 'supplierId' | 'number' | 'lines' | 'credits' | 'corrects'>;

/** Tells the supplier's account which invoices a new one may replace, so that it inherits only their write-offs. */
export function formerDocumentsField({ invoices }: Purchase, invoice: NewInvoice) {
  if (invoice.credits !== undefined) return {};
  const replaced = invoices.filter(
    (candidate, id) => id === invoice.corrects || (isAlike(invoice, candidate) && isTakenBack(invoices, id)),
  );
  return replaced.isEmpty() ? {} : { formerDocuments: listNumbers(replaced) };
}

/**
 * Returns the numbers of the invoices that may replace a wrong invoice, if they were recorded before the wrong one was
 * voided or credited. Only invoices that a second person approved qualify. A replacement needed that approval, because
 * together with the wrong invoice it exceeded the agreed price. An invoice for a further delivery needs no approval.
 */
export function findReplacingNumbers({ invoices }: Purchase, invoice: Invoice): string[] {
  const wrongInvoice = findTakenBackInvoice(invoices, invoice);
  if (!wrongInvoice) return [];
  return listNumbers(
    invoices.filter(
      (candidate) => isAlike(wrongInvoice, candidate) && !candidate.voided && candidate.approval === 'GIVEN',
    ),
  );
}

/** Returns the invoice that is taken back: a voided invoice itself, or the one that a valid credit note reduces. */
function findTakenBackInvoice(invoices: Purchase['invoices'], invoice: Invoice): Invoice | undefined {
  // Only a credit note has `credits`, the id of the invoice that it reduces.
  if (invoice.credits === undefined) return invoice.voided ? invoice : undefined;
  return invoice.voided ? undefined : invoices.get(invoice.credits);
}

/** Whether an invoice was voided, or credited in full. */
export function isTakenBack(invoices: Purchase['invoices'], id: string): boolean {
  const { voided, total } = getOrThrow(invoices, id);
  if (voided) return true;
  const countedNotes = findCreditNotes(invoices, id).filter(({ approval }) => approval !== 'AWAITED');
  const creditedMinor = sumBy(countedNotes, (note) => -note.total.minor);
  return creditedMinor >= total.minor;
}

/** Whether the same supplier billed the same kind of cost under another number. */
const isAlike = (invoice: NewInvoice, candidate: Invoice): boolean =>
  candidate.supplierId === invoice.supplierId &&
  candidate.number !== invoice.number &&
  candidate.credits === undefined &&
  candidate.lines.some(({ kind }) => invoice.lines.some((line) => line.kind === kind));

/** The distinct numbers in sorted order. If there are more than an event can hold, the last ones are kept. */
function listNumbers(invoices: Purchase['invoices']): string[] {
  const numbers = [...invoices.values()].map(({ number }) => number);
  return uniq(numbers).sort().slice(-mostFormerDocuments);
}

/** The credit notes for an invoice that were not voided. */
export const findCreditNotes = (invoices: Purchase['invoices'], id: string) =>
  [...invoices.values()].filter(({ credits, voided }) => credits === id && !voided);

/** Whether the invoice was voided because a correction took its place. */
export const isReplaced = ({ invoices }: Purchase, id: string): boolean =>
  invoices.get(id)?.voided === true && invoices.some(({ corrects }) => corrects === id);
