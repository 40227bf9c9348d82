// Builds the commands that post a supplier's invoice or credit note to the accounts, or take it back when it is voided.
// Purchases and order rounds both use them.
import { pick } from 'es-toolkit';
import { money, type Instant, type Money } from '@jointly/kernel';
import type { Action } from '../accounts/events';
import { postCancellation, postCredit, postTransfer, supplierParty } from '../accounts/settlement/postings';
import type { Reaction } from '../framework/process-manager';
import { associationBook } from '../framework/streams';

interface Invoice {
  readonly invoiceId: string;
  readonly supplierId: string;
  /** Negative in a credit note. */
  readonly total: Money;
  /** The tax that the association gets back. */
  readonly recovered?: Money;
}

/**
 * A credit note names its invoice in `credits`. `formerDocuments` are the numbers of invoices that this may replace.
 */
interface OwedInvoice extends Invoice {
  readonly number: string;
  readonly dueAt: Instant;
  readonly credits?: string;
  readonly foreignAmount?: Money;
  readonly formerDocuments?: string[];
}

/**
 * Books two amounts between the association's own accounts. If it is the supplier itself, the invoice is its fee and
 * goes to the reserve. Tax that it gets back is taken off the costs of the joint action.
 * @param sign -1 to reverse both
 */
function postTransfers(action: Action, { invoiceId, supplierId, total, recovered }: Invoice, sign: 1 | -1) {
  function transfer(name: string, minor: number, against: string, to: string): Reaction[] {
    const itemId = `${invoiceId}_${name}${sign > 0 ? '' : '_void'}`;
    return postTransfer({ itemId, action, amount: money(sign * minor, total.currency), against, to });
  }
  return [
    ...(supplierId === associationBook ? transfer('fee', total.minor, 'reserve', 'action') : []),
    ...(recovered ? transfer('tax', recovered.minor, 'action', 'tax') : []),
  ];
}

export function postSupplierInvoice(action: Action, invoice: OwedInvoice): Reaction[] {
  const { supplierId, invoiceId: itemId, number: document, total: amount, credits: undoes, dueAt } = invoice;
  const transfers = postTransfers(action, invoice, 1);
  if (supplierId === associationBook) return transfers;
  const details = pick(invoice, amount.minor > 0 ? ['formerDocuments', 'foreignAmount'] : ['formerDocuments']);
  const debt = { itemId, action, amount, dueAt, undoes, document, ...details };
  return [...postCredit(supplierParty(supplierId), debt), ...transfers];
}

export function postVoidedInvoice(action: Action, invoice: Invoice): Reaction[] {
  const cancellation = { itemId: `${invoice.invoiceId}_void`, action, undoes: invoice.invoiceId };
  return [...postCancellation(supplierParty(invoice.supplierId), cancellation), ...postTransfers(action, invoice, -1)];
}
