// Checks members' invoices: their sums, and that their numbers have no gaps. A billing issues the invoices of several
// members at once, and a later event gives them a range of numbers.
import { findMemberInvoice, InvoicesNumbered, invoiceTotal, type InvoicesNumberedEvent } from '@jointly/domain';
import type { Money, RecordedEvent, StreamId } from '@jointly/kernel';
import type { Invariant } from './check';

type Bill = NonNullable<ReturnType<typeof findMemberInvoice>>;

/** Checks that an invoice's total is the sum of its lines and taxes. In a purchase, it must also be what is charged. */
function sumFaults({ enterpriseId, lines, taxes, total }: Bill, { type, data }: RecordedEvent): string[] {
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
 * numbers of its book, one for each of its invoices.
 */
export function numberedInvoices(): Invariant {
  /** How many invoices each billing has so far, and whether its last one was seen. Hidden billings are missing. */
  const billings = new Map<string, { readonly count: number; readonly isComplete: boolean }>();
  /** The billings that have their numbers. */
  const numberedBillings = new Set<string>();
  /** The next free number of each book and series. */
  const nextNumbers = new Map<`${StreamId} ${string}`, number>();

  const billFaults = (bill: Bill, event: RecordedEvent): string[] => {
    const key = `${event.association} ${bill.billingId}`;
    const { count: countBefore = 0, isComplete = false } = billings.get(key) ?? {};
    const count = countBefore + 1;
    billings.set(key, { count, isComplete: bill.lastOf !== undefined });
    // The last invoice of a billing states in `lastOf` how many there are, and none may follow it.
    const isCountRight = !isComplete && (bill.lastOf ?? count) === count;
    return [...sumFaults(bill, event), ...(isCountRight ? [] : ['its billing states another number of invoices'])];
  };

  const numberFaults = ({ association, stream, data }: RecordedEvent<InvoicesNumberedEvent>): string[] => {
    const { billingId, series = '', first, count } = data;
    const key = `${association} ${billingId}`;
    const billing = billings.get(key);
    const expectedFirstNumber = nextNumbers.get(`${stream} ${series}`) ?? 1;
    const faults = [
      first !== expectedFirstNumber && `it begins with number ${first} instead of ${expectedFirstNumber}`,
      numberedBillings.has(key) && 'its billing has numbers already',
      billing?.isComplete && billing.count !== count && `it gives ${count} numbers to ${billing.count} invoices`,
    ];
    nextNumbers.set(`${stream} ${series}`, first + count);
    numberedBillings.add(key);
    return faults.filter((fault) => typeof fault === 'string');
  };

  return (event) => {
    if (event.type === InvoicesNumbered.type) return numberFaults(event as RecordedEvent<InvoicesNumberedEvent>);
    const bill = findMemberInvoice(event);
    return bill ? billFaults(bill, event) : [];
  };
}
