// The numbers of members' invoices. Each book has one stream, so that no number is left out or used twice.
// A "billing" is a set of invoices of one joint action, which get consecutive numbers in one event.
import type { Map, Set } from 'immutable';
import { accept, ifSet, logStream, lookUpFurther, orThrow, streamId } from '@jointly/kernel';
import type { Command, StreamState } from '@jointly/kernel';
import { bookOf } from '../framework/streams';
import { systemOnly } from '../framework/system-only';
import { billedAmounts, type GrossAmounts, type TaxedAction } from './decision-lines';
import { reissueAtBilledRates, type LoweredPrepayments } from './lowered-prepayments';
import { billingFields, type InvoicesNumberedEvent, type InvoiceBookEvent } from './events';
import type { Restores } from '../parts/restores';
import { commandsIn } from '../framework/commands-in';
import type { FieldValues } from '../framework/schemas';

type Billing = FieldValues<typeof billingFields>;

export type LogLookups = { readonly log: StreamState<Restores> };
export const withLog = ({ association }: Command<unknown>) => ({ log: logStream(association) });

export interface InvoiceNumbers {
  readonly series: string | undefined;
  /** The next number in that series. */
  readonly next: number;
  /** The billings that have their numbers, and their joint actions. */
  readonly billings: Set<string>;
  readonly actions: Set<string>;
  /**
   * The amounts at each tax rate of the documents for decisions on disputes, by the id of the decision's account item.
   * If a later decision reverses that item, its document uses the same rates.
   */
  readonly decisions: Map<string, GrossAmounts>;
  readonly loweredPrepayments?: LoweredPrepayments;
}

/** A number as it is printed: "000017", or "MJK3X9AB-000017" after a restore. */
export function printedNumber(series: string | undefined, number: number): string {
  const digits = String(number).padStart(6, '0');
  return series === undefined ? digits : `${series}-${digits}`;
}

/**
 * Returns the name of the present series of numbers, or undefined if the log was never restored from a backup. Each
 * restore begins a new series, because invoices that the backup lacks may exist on paper. The name is made from the
 * restore's epoch, a number that no two restores share.
 */
const currentSeries = ({ epoch }: Restores): string | undefined =>
  epoch === 0 ? undefined : epoch.toString(36).toUpperCase();

/** The event that gives a billing the next numbers. */
export function buildNumberingEvent(
  billing: Billing,
  numbers: InvoiceNumbers,
  { log }: LogLookups,
): InvoicesNumberedEvent {
  const series = currentSeries(log.state);
  const firstNumber = series === numbers.series ? numbers.next : 1;
  return { type: 'InvoicesNumbered', data: { ...billing, ...ifSet({ series }), first: firstNumber } };
}

/** Defines a command on the numbers of the book that a joint action belongs to. */
export const { command: numbersCommand } = commandsIn<
  InvoiceNumbers,
  InvoiceBookEvent,
  LogLookups,
  Pick<Billing, 'action'>
>({
  stream: ({ association, data }) => streamId('invoiceNumbers', association, bookOf(data.action.id)),
  lookups: withLog,
});

/** Lists the documents that correct the tax on this joint action's lowered prepayments, now that it has bills. */
function listRetaxedDocuments(
  { association, now, data }: Command<Billing>,
  numbers: InvoiceNumbers,
  known: LogLookups,
) {
  const lowered = [...(numbers.loweredPrepayments?.values() ?? [])].filter(
    ({ action }) => action.id === data.action.id,
  );
  return lowered.flatMap((reduction) => {
    const stream = streamId(data.action.kind, association, data.action.id);
    const { state } = orThrow(lookUpFurther<TaxedAction>(known, { stream })['stream'], 'the joint action');
    // The association's rule on tax matters only while there is no bill.
    const rates = { assumed: numbers.decisions.get(reduction.itemId, []), billed: billedAmounts(state, reduction, {}) };
    return reissueAtBilledRates(reduction, rates, { billingId: data.billingId, now });
  });
}

export const NumberInvoices = numbersCommand({
  type: 'NumberInvoices',
  description:
    'The system gives the invoices of a billing their numbers, once the content of all of them is recorded. A credit note on a prepayment is issued again if it assumed another rate of tax.',
  fields: billingFields,
  rules: [systemOnly],
  decide(command, numbers, known) {
    const { data } = command;
    if (numbers.billings.has(data.billingId)) return accept();
    const numbered = buildNumberingEvent(data, numbers, known);
    const retaxed = listRetaxedDocuments(command, numbers, known).flatMap((document, index): InvoiceBookEvent[] => {
      const { billingId } = document.memberInvoice;
      const first = numbered.data.first + data.count + index;
      return [
        { type: 'DecisionInvoiced', data: document },
        { type: 'InvoicesNumbered', data: { ...numbered.data, billingId, count: 1, first } },
      ];
    });
    return accept<InvoiceBookEvent>(numbered, ...retaxed);
  },
});
