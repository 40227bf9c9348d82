// Checks members' invoices: their sums, and that their numbers have no gaps. A billing issues the invoices of several
// members at once, and a later event gives them a range of numbers.
import { findMemberInvoice, InvoicesNumbered, invoiceTotal, type InvoicesNumberedEvent } from '@jointly/domain';
import type { Money, RecordedEvent, StreamId } from '@jointly/kernel';
import type { Invariant } from './check';

type MemberInvoice = NonNullable<ReturnType<typeof findMemberInvoice>>;

/** Checks that an invoice's total is the sum of its lines and taxes. In a purchase, it must also be what is charged. */
function sumFaults({ enterpriseId, lines, taxes, total }: MemberInvoice, { type, data }: RecordedEvent): string[] {
  const { minor } = invoiceTotal(lines, taxes, total.currency);
  if (minor !== total.minor) return [`the invoice of ${enterpriseId} states ${total.minor}, and adds up to ${minor}`];
  if (type !== 'MemberCostAllocated') return [];
  const { amount, tax } = data as { amount: Money; tax?: Money };
  const chargedMinor = amount.minor + (tax?.minor ?? 0);
  return chargedMinor === minor
    ? []
    : [`the invoice of ${enterpriseId} states ${minor}, and ${chargedMinor} are charged`];
}

/**
 * Checks that each invoice adds up, and that each billing is numbered only once. A billing must get the next free
 * numbers of its series, one for each of its invoices.
 */
export function numberedInvoices(): Invariant {
  /** How many invoices each billing has so far, and whether its last one was seen. Hidden billings are missing. */
  const billings = new Map<string, { readonly count: number; readonly isComplete: boolean }>();
  /** The billings that have their numbers. */
  const numberedBillings = new Set<string>();
  /** The next free number of each series, by the stream that gives out the numbers and the series' name. */
  const nextNumbers = new Map<`${StreamId} ${string}`, number>();

  const invoiceFaults = (invoice: MemberInvoice, event: RecordedEvent): string[] => {
    const billingKey = `${event.association} ${invoice.billingId}`;
    const { count: countBefore = 0, isComplete: wasComplete = false } = billings.get(billingKey) ?? {};
    const count = countBefore + 1;
    // Only the last invoice of a billing has `lastOf`, which states how many there are. No invoice may follow it.
    const statedCount = invoice.lastOf;
    billings.set(billingKey, { count, isComplete: statedCount !== undefined });
    const statesWrongCount = (statedCount ?? count) !== count;
    const faults = sumFaults(invoice, event);
    if (wasComplete || statesWrongCount) faults.push('its billing states another number of invoices');
    return faults;
  };

  const numberFaults = ({ association, stream, data }: RecordedEvent<InvoicesNumberedEvent>): string[] => {
    const { billingId, series = '', first, count } = data;
    const billingKey = `${association} ${billingId}`;
    const billing = billings.get(billingKey);
    const seriesKey = `${stream} ${series}` as const;
    const expectedFirstNumber = nextNumbers.get(seriesKey) ?? 1;
    const faults: string[] = [];
    if (first !== expectedFirstNumber) faults.push(`it begins with number ${first} instead of ${expectedFirstNumber}`);
    if (numberedBillings.has(billingKey)) faults.push('its billing has numbers already');
    if (billing?.isComplete && billing.count !== count)
      faults.push(`it gives ${count} numbers to ${billing.count} invoices`);
    nextNumbers.set(seriesKey, first + count);
    numberedBillings.add(billingKey);
    return faults;
  };

  return (event) => {
    if (event.type === InvoicesNumbered.type) return numberFaults(event as RecordedEvent<InvoicesNumberedEvent>);
    const invoice = findMemberInvoice(event);
    return invoice ? invoiceFaults(invoice, event) : [];
  };
}
