// Finds the invoices that a new one corrects, so that what disputes decided about them still counts.
import { sumBy, uniq } from 'es-toolkit';
import { mostFormerDocuments } from '../../../accounts/events';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { Invoice, Purchase } from '../state/purchase';

/**
 * The other numbers under which the supplier billed the same kind of cost, in invoices that were voided or credited
 * in full since. Suppliers often give a corrected invoice a new number. A credit note names the invoice that it credits, and the
 * voided credit notes of that.
 */
export function findFormerNumbers({ invoices }: Purchase, invoice: Invoice): string[] {
  const { credits: creditedId } = invoice;
  if (creditedId !== undefined) {
    const isVoidedNote = (other: Invoice) =>
      other.voided && other.credits === creditedId && other.number !== invoice.number;
    const voidedNotes = listNumbers(invoices.filter(isVoidedNote)).slice(1 - mostFormerDocuments);
    return uniq([getOrThrow(invoices, creditedId).number, ...voidedNotes]);
  }
  if (invoice.voided) return [];
  return listNumbers(invoices.filter((other, id) => isAlike(invoice, other) && isTakenBack(invoices, id)));
}

/**
 * The invoices that may have taken the place of one before it was voided or credited. Beside it, they exceeded what was
 * agreed, so another person approved them. An invoice for a further delivery needs no approval.
 */
export function findReplacingNumbers({ invoices }: Purchase, invoice: Invoice): string[] {
  const { voided, credits } = invoice;
  const takenBack = credits === undefined ? voided && invoice : !voided && invoices.get(credits);
  if (!takenBack) return [];
  return listNumbers(
    invoices.filter((other) => isAlike(takenBack, other) && !other.voided && other.approval === 'GIVEN'),
  );
}

/** Whether an invoice was voided, or credited in full. */
export function isTakenBack(invoices: Purchase['invoices'], id: string): boolean {
  const { voided, total } = getOrThrow(invoices, id);
  const counted = findCreditNotes(invoices, id).filter(({ approval }) => approval !== 'AWAITED');
  return voided ?? sumBy(counted, (note) => -note.total.minor) >= total.minor;
}

/** Whether the same supplier billed the same kind of cost under another number. */
const isAlike = (invoice: Invoice, other: Invoice): boolean =>
  other.supplierId === invoice.supplierId &&
  other.number !== invoice.number &&
  other.credits === undefined &&
  other.lines.some(({ kind }) => invoice.lines.some((line) => line.kind === kind));

const listNumbers = (invoices: Purchase['invoices']): string[] =>
  uniq([...invoices.map(({ number }) => number).values()])
    .sort()
    .slice(-mostFormerDocuments);

/** The credit notes for an invoice that were not voided. */
export const findCreditNotes = (invoices: Purchase['invoices'], id: string) =>
  [...invoices.values()].filter(({ credits, voided }) => credits === id && !voided);
