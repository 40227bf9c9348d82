// A purchase closes by itself once everything is shared and paid.
import { ifSet } from '@jointly/kernel';
import type { BulkPurchaseEvent, RecordedBulkPurchaseEvent } from '../events';
import { withSettlement } from '../state/evolve/settlement';
import type { Purchase } from '../state/purchase';
import { invoicesToShareAgain, unallocatedInvoices } from './allocation';

/** A carrier's bill may come and be paid before the supplier's invoice. That does not close the purchase. */
function awaitsInvoiceForGoods({ status, accepted, invoices, confirmation }: Purchase): boolean {
  if (status === 'CLOSED' || accepted?.every(({ value }) => value === '0')) return false;
  return !invoices.some(({ voided, supplierId }) => !voided && supplierId === confirmation?.supplierId);
}

/**
 * Whether all invoices are shared, and paid by members and to suppliers. `sharing` is present while the members' parts
 * of a decision are still being recorded.
 */
function isSettled(purchase: Purchase): boolean {
  const { accepted, sharing, charges } = purchase;
  const invoices = purchase.invoices.filter(({ voided }) => !voided);
  if (!accepted || sharing || invoices.isEmpty() || unallocatedInvoices(purchase).length > 0) return false;
  if (awaitsInvoiceForGoods(purchase)) return false;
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
  if (purchase.provisional?.size) return [];
  return [{ type: 'BulkPurchaseClosed', data: { purchaseId } }];
}

type Settlement = Omit<RecordedBulkPurchaseEvent<'SettlementRecorded'>['data'], 'purchaseId' | 'enterpriseId'>;

/** Records that a charge or an invoice is settled or open again, and closes or reopens the purchase if that follows. */
export function settlementEvents(purchase: Purchase, settlement: Settlement): BulkPurchaseEvent[] {
  const enterpriseId = purchase.charges.get(settlement.itemId)?.enterpriseId;
  const data = { purchaseId: purchase.purchaseId, ...settlement, ...ifSet({ enterpriseId }) };
  return [{ type: 'SettlementRecorded', data }, ...closingEvents(withSettlement(purchase, data))];
}
