// Keeps the numbered invoices on the association's opening lists. They are in the books, but belong to no joint action.
import { associationBook, replacementsByItem, type BatchEvent, type BatchLine } from '@jointly/domain';
import { documents, type RecordedOfType, type Writers } from '@jointly/projections';
import { toNumberKey } from './invoice-numbers';

export interface OpeningInvoice {
  readonly kind: 'PURCHASE' | 'SALE';
  readonly supplierId: string;
  readonly reference: string;
  readonly status: 'COUNTED' | 'VOID';
}

export const openingInvoices = documents<OpeningInvoice, 'number' | 'status'>({
  columns: { number: ({ reference }) => toNumberKey(reference), status: 'status' },
  indexes: [['association', 'number']],
});
type Tables = Writers<{ openingInvoices: typeof openingInvoices }>;

function putLines(lines: Iterable<BatchLine>, status: OpeningInvoice['status'], tables: Tables): void {
  for (const { itemId, kind, party, document: reference } of lines) {
    if (!reference || party?.kind !== 'SUPPLIER' || (kind !== 'PAYABLE' && kind !== 'RECEIVABLE')) continue;
    const invoice = { supplierId: party.id, reference, status };
    tables.openingInvoices.put(itemId, { ...invoice, kind: kind === 'PAYABLE' ? 'PURCHASE' : 'SALE' });
  }
}

export function foldOpeningInvoices(
  event: RecordedOfType<BatchEvent, 'BatchApproved' | 'BatchReversed'>,
  tables: Tables,
): void {
  const { book = associationBook, lines } = event.data;
  if (book !== associationBook) return;
  putLines(lines, event.type === 'BatchApproved' ? 'COUNTED' : 'VOID', tables);
  putLines(replacementsByItem(event.data).values(), 'COUNTED', tables);
}
