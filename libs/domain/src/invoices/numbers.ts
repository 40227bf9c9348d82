// The numbers of members' invoices. Each book has one stream, so that no number is left out or used twice.
import { Type } from '@sinclair/typebox';
import { Set } from 'immutable';
import {
  accept,
  defineCommand,
  defineEvent,
  described,
  ifSet,
  logStream,
  optional,
  parseStreamId,
  streamId,
  type Aggregate,
  type AssociationId,
  type EventOf,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import { wholeActionSchema } from '../accounts/events';
import { defineProcessManager } from '../framework/process-manager';
import { idSchema, objectSchema } from '../framework/schemas';
import { bookOf } from '../framework/streams';
import { systemOnly } from '../framework/system-only';
import { findMemberInvoice } from './content';
import type { Restores } from './restores';

const category = 'invoiceNumbers';

const invoiceNumbersStream = (association: AssociationId, book: string): StreamId =>
  streamId(category, association, book);

const billing = {
  action: wholeActionSchema,
  billingId: idSchema,
  count: described(Type.Integer({ minimum: 1 }), 'The number of its invoices and credit notes.'),
};
const billingSchema = objectSchema(billing);

export const InvoicesNumbered = defineEvent(
  'InvoicesNumbered',
  'The invoices of a billing were issued. They got the next numbers of their book, in the order in which members were billed.',
  {
    ...billing,
    series: optional(idSchema, 'Each restore from a backup begins a new series. Absent for the first series.'),
    first: described(Type.Integer({ minimum: 1 }), 'The number of the first invoice within the series.'),
  },
);
export type InvoicesNumberedEvent = EventOf<typeof InvoicesNumbered>;

export interface InvoiceNumbers {
  readonly series: string | undefined;
  /** The next number in that series. */
  readonly next: number;
  /** The billings that have their numbers. */
  readonly billings: Set<string>;
}

/** A number as it is printed: "000017", or "MJK3X9AB-000017" after a restore. */
export const printedNumber = (series: string | undefined, number: number): string =>
  `${series === undefined ? '' : `${series}-`}${String(number).padStart(6, '0')}`;

/** Invoices that were lost with the end of the log may be on paper. No two restores have the same epoch. */
const currentSeries = ({ epoch }: Restores): string | undefined =>
  epoch === 0 ? undefined : epoch.toString(36).toUpperCase();

export const NumberInvoices = defineCommand<
  (typeof billingSchema)['static'],
  InvoiceNumbers,
  { readonly log: StreamState<Restores> },
  InvoicesNumberedEvent
>({
  type: 'NumberInvoices',
  description: 'The system gives the invoices of a billing their numbers, once the content of all of them is recorded.',
  input: billingSchema,
  stream: ({ association, data }) => invoiceNumbersStream(association, bookOf(data.action.id)),
  lookups: ({ association }) => ({ log: logStream(association) }),
  policies: [systemOnly],
  decide: ({ data }, numbers, { log }) => {
    if (numbers.billings.has(data.billingId)) return accept();
    const series = currentSeries(log.state);
    const first = series === numbers.series ? numbers.next : 1;
    return accept({ type: 'InvoicesNumbered', data: { ...data, ...ifSet({ series }), first } });
  },
});

export const invoiceNumbers: Aggregate<InvoiceNumbers, InvoicesNumberedEvent> = {
  category,
  initial: { series: undefined, next: 1, billings: Set() },
  evolve: ({ billings }, { data: { series, first, count, billingId } }) => ({
    series,
    next: first + count,
    billings: billings.add(billingId),
  }),
  commands: [NumberInvoices],
};

/** Asks for numbers after the last invoice of a billing. Charges of earlier versions have no invoice, and get none. */
export const invoiceNumbersProcess = defineProcessManager('invoice-numbers', {}, (event) => {
  const bill = findMemberInvoice(event);
  if (bill?.lastOf === undefined) return [];
  const { category: kind, id } = parseStreamId(event.stream);
  return [{ type: NumberInvoices.type, data: { action: { kind, id }, billingId: bill.billingId, count: bill.lastOf } }];
});
