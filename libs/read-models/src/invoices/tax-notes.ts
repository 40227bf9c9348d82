// An invoice without tax says why. Only officers know the reason: they state it in a sale's terms, or once for the book.
import { sumBy } from 'es-toolkit';
import { bookOf, type JointSaleEvent } from '@jointly/domain';
import { ifSet } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import type { UnissuedInvoice } from './documents';
import type { InvoiceTables } from './tables';

export function storeTaxNote({ type, data }: Recorded<JointSaleEvent>, { taxNotes }: InvoiceTables): void {
  if (type === 'JointSaleOpened') taxNotes.put(data.saleId, ifSet({ taxNote: data.terms.taxNote }));
  if (type === 'SaleTermsCorrected') taxNotes.put(data.saleId, ifSet({ taxNote: data.taxNote }));
}

const statesTax = ({ taxes }: Pick<UnissuedInvoice, 'taxes'>): boolean => taxes.some(({ rate }) => Number(rate) > 0);

/** Whether a document takes a sale's taxed goods back, and bills them again without tax. */
const removesTax = ({ supplierId, lines }: UnissuedInvoice): boolean =>
  supplierId !== undefined && sumBy(lines, ({ taxRate, amount }) => (taxRate ? 0 : amount.minor)) > 0;

/** The corrected invoice, or the last document that has corrected or replaced it since. */
function findPredecessor({ corrects }: UnissuedInvoice, { invoices, chains }: InvoiceTables) {
  const corrected = corrects === undefined ? undefined : invoices.get(corrects);
  if (!corrected) return undefined;
  return invoices.get(chains.get(corrected.chainId ?? corrected.id)?.invoiceIds.at(-1) ?? corrected.id);
}

/** A correction repeats the note of what it corrects. A first invoice and a replacement get the present note. */
export function findTaxNote(invoice: UnissuedInvoice, tables: InvoiceTables): string | undefined {
  const { actionId, itemId, replacesNumber } = invoice;
  // An invoice is replaced by a credit note and a new invoice. That credit note has no item, and copies the old note.
  const cancelsReplacedInvoice = itemId === undefined;
  if (cancelsReplacedInvoice) return invoice.taxNote;
  const presentNote = tables.taxNotes.get(actionId)?.taxNote ?? tables.parties.get(bookOf(actionId))?.taxNote;
  if (statesTax(invoice)) return removesTax(invoice) ? presentNote : undefined;
  const predecessor = replacesNumber ? undefined : findPredecessor(invoice, tables);
  if (!predecessor) return presentNote;
  // A correction of a taxed invoice needs no note. If an untaxed one gave no reason, the present note fills the gap.
  return predecessor.taxNote ?? (statesTax(predecessor) ? undefined : presentNote);
}
