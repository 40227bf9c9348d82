// The excess is the cost above members' maximum prices. The association bears it.
import { partId, type Money } from '@jointly/kernel';
import { maxMembersPerAppend } from '../../../parts/appends';
import type { BulkPurchaseEvent } from '../events';
import { withAllocation, withCharge } from '../state/evolve/settlement';
import type { Purchase } from '../state/purchase';
import { allocateInvoices } from './allocation';
import { isReplaced } from './corrected-invoices';
import { costAllocationEvents, listInvoicesToShare, type Allocating } from './share-costs';
import { countLines } from './sharing';

/** What the invoices that are not shared yet add to the excess. */
export const calculateExcess = (purchase: Purchase): Money =>
  allocateInvoices(purchase, listInvoicesToShare(purchase)).excess;

/** Whether invoices wait until the association bears their excess. */
export const hasUndecidedExcess = (purchase: Purchase): boolean =>
  purchase.accepted !== undefined && !purchase.sharing && calculateExcess(purchase).minor > 0;

function withShared(purchase: Purchase, event: BulkPurchaseEvent): Purchase {
  if (event.type === 'CostsAllocated') return withAllocation(purchase, event.data, true);
  return event.type === 'MemberCostAllocated' ? withCharge(purchase, event.data) : purchase;
}

function fitsOneAppend(purchase: Purchase, invoiceIds: readonly string[]): boolean {
  const longestInvoice = Math.max(...invoiceIds.map((id) => countLines(purchase, [id])));
  return purchase.commitments.size * invoiceIds.length <= maxMembersPerAppend(longestInvoice);
}

/**
 * Shares invoices whose excess the association bears. For a corrected invoice, members get a credit note and a new
 * invoice in the same append, so their debt never vanishes. If they are too many for that, they are billed the
 * difference.
 */
export function absorbingEvents(
  purchase: Purchase,
  invoiceIds: readonly string[],
  options: Allocating,
): BulkPurchaseEvent[] {
  const replacedId = invoiceIds.find((id) => isReplaced(purchase, id));
  if (replacedId === undefined || invoiceIds.length === 1 || !fitsOneAppend(purchase, invoiceIds))
    return costAllocationEvents(purchase, invoiceIds, options);

  const allocationId = partId('allocation', options.allocationId, replacedId);
  const reversal = costAllocationEvents(purchase, [replacedId], { ...options, allocationId });
  const reversed = reversal.reduce(withShared, purchase);
  const reserve = (options.reserve ?? 0) + purchase.fromReserve - reversed.fromReserve;
  const remainingIds = invoiceIds.filter((id) => id !== replacedId);
  return [...reversal, ...absorbingEvents(reversed, remainingIds, { ...options, reserve })];
}
