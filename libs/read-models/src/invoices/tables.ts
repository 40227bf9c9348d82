import { associationBook } from '@jointly/domain';
import type { Instant } from '@jointly/kernel';
import { documents, type Writers } from '@jointly/projections';
import { listed } from '../documents';
import type { BilledParty, MemberInvoiceDocument, UnissuedInvoice } from './documents';

export const tables = {
  /** The present details of enterprises and books, by their ids. */
  parties: documents<BilledParty>(),
  /** The present title of each joint action or run of dues, the edited name of its goods, and the end of its period. */
  actions: documents<{ readonly title?: string; readonly goods?: string; readonly periodEndsAt?: Instant }>(),
  /** The present reason why a sale adds no tax, by the sale's id. */
  taxNotes: documents<{ readonly taxNote?: string }>(),
  /** The ids of each billing's invoices, in the order in which they get their numbers. */
  billings: documents<{ readonly invoiceIds: readonly string[] }>(),
  /** An invoice with its corrections and replacements, and their sum, by the id of that invoice. */
  chains: documents<{ readonly minor: number; readonly invoiceIds: readonly string[] }>(),
  /** The invoice of each item of an account, by the item's id. */
  items: documents<{ readonly invoiceId: string; readonly number: string }>(),
  /** The due dates of bills that continue earlier ones, by the item's id. */
  dueDates: documents<Partial<Pick<MemberInvoiceDocument, 'dueAt' | 'increase'>>>(),
  invoices: listed<MemberInvoiceDocument | UnissuedInvoice, 'status' | 'book' | 'enterprise' | 'action' | 'origin'>(
    {
      status: ({ number }) => (number === undefined ? 'UNISSUED' : 'ISSUED'),
      book: ({ bookId }) => bookId ?? associationBook,
      enterprise: 'enterpriseId',
      action: 'actionId',
      origin: 'actionKind',
    },
    [['book'], ['enterprise'], ['action']],
  ),
};

export type InvoiceTables = Writers<typeof tables>;
