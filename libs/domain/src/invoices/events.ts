// What happens in the stream of a book's invoice numbers.
import { defineEvent, described, optional, type EventOf } from '@jointly/kernel';
import { wholeActionSchema } from '../accounts/events';
import { enterpriseIdSchema, idSchema, oneOfSchema, positiveIntegerSchema } from '../framework/schemas';
import { memberInvoiceSchema } from './content';

export const billingFields = {
  action: wholeActionSchema,
  billingId: idSchema,
  count: described(positiveIntegerSchema, 'The number of its invoices and credit notes.'),
};

export const InvoicesNumbered = defineEvent(
  'InvoicesNumbered',
  'The invoices of a billing were issued. They got the next numbers of their book, in the order in which members were billed.',
  {
    ...billingFields,
    series: optional(idSchema, 'Each restore from a backup begins a new series. Absent for the first series.'),
    first: described(positiveIntegerSchema, 'The number of the first invoice within the series.'),
  },
);
export type InvoicesNumberedEvent = EventOf<typeof InvoicesNumbered>;

export const ofMember = { action: wholeActionSchema, enterpriseId: enterpriseIdSchema };

export const MemberInvoiceReplaced = defineEvent(
  'MemberInvoiceReplaced',
  'A member’s invoice was cancelled by a credit note, and issued again with the present details of both parties.',
  { ...ofMember, invoiceId: idSchema, billingId: idSchema },
);

export const SaleInvoiceReplaced = defineEvent(
  'SaleInvoiceReplaced',
  'The invoice of a sale’s buyer was cancelled by a credit note, and issued again with the present details of both parties.',
  { action: wholeActionSchema, buyerId: idSchema, invoiceId: idSchema, billingId: idSchema },
);

export const incomeField = {
  income: optional(
    oneOfSchema(['use', 'income']),
    'The account of a machine’s income that the change was booked to, if it was no loss.',
  ),
};

export const DecisionInvoiced = defineEvent(
  'DecisionInvoiced',
  'A member got a credit note or an invoice for what the decision on a dispute changed on its account.',
  {
    ...ofMember,
    itemId: described(idSchema, 'The change on the account.'),
    undoes: described(idSchema, 'The item that it reduced.'),
    ...incomeField,
    memberInvoice: memberInvoiceSchema,
  },
);

export const DuesInvoiced = defineEvent(
  'DuesInvoiced',
  'A member got an invoice for its dues or its joining fee, or a credit note for what was taken off them.',
  {
    ...ofMember,
    itemId: described(idSchema, 'The item on the account.'),
    undoes: optional(idSchema, 'The item that it changed.'),
    memberInvoice: memberInvoiceSchema,
  },
);
export type InvoiceBookEvent = EventOf<typeof import('./events')>;
