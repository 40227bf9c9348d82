// A purchase closes by itself once everything is shared and paid.
import type { BulkPurchaseEvent } from '../events';
import type { Purchase } from '../state/purchase';
import { invoicesToShareAgain, unallocatedInvoices } from './allocation';

/**
 * Whether all invoices are shared, and paid by members and to suppliers. `sharing` is present while the members' parts
 * of a decision are still being recorded.
 */
function isSettled(purchase: Purchase): boolean {
  const { accepted, sharing, charges } = purchase;
  const invoices = purchase.invoices.filter(({ voided }) => !voided);
  if (!accepted || sharing || invoices.isEmpty() || unallocatedInvoices(purchase).length > 0) return false;
  if (invoicesToShareAgain(purchase).length > 0) return false;
  return invoices.every(({ settled }) => settled) && charges.every(({ settled }) => settled);
}

/**
 * Returns the event that closes a purchase once everything is settled, or that reopens a closed purchase which is not
 * settled any more. Otherwise it returns no event.
 */
export function closingEvents(purchase: Purchase): BulkPurchaseEvent[] {
  const { purchaseId, status } = purchase;
  if (status === 'CLOSED' && !isSettled(purchase)) return [{ type: 'BulkPurchaseReopened', data: { purchaseId } }];
  if (status !== 'UNDERWAY' || !isSettled(purchase)) return [];
  return [{ type: 'BulkPurchaseClosed', data: { purchaseId } }];
}
