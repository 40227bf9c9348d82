// Finds the invoices that a new one corrects, so that what disputes decided about them still counts.
import { mostFormerDocuments } from '../../../accounts/settlement/postings';
import type { Invoice, Purchase } from '../state/purchase';

/**
 * The other numbers under which the supplier billed the same kind of cost, in invoices that were voided or credited
 * since. Suppliers often give a corrected invoice a new number.
 */
export function formerNumbersOf({ invoices }: Purchase, invoice: Invoice): string[] {
  if (invoice.voided || invoice.credits !== undefined) return [];
  const kinds = new Set(invoice.lines.map(({ kind }) => kind));
  const isTakenBack = (id: string, { voided }: Invoice): boolean =>
    voided ?? invoices.some((note) => note.credits === id && !note.voided);
  const former = invoices.filter(
    (other, id) =>
      other.supplierId === invoice.supplierId &&
      other.number !== invoice.number &&
      other.credits === undefined &&
      other.lines.some(({ kind }) => kinds.has(kind)) &&
      isTakenBack(id, other),
  );
  return [...new Set(former.map(({ number }) => number).values())].sort().slice(-mostFormerDocuments);
}
