import type { Static } from '@sinclair/typebox';
import { enumSchema } from '@jointly/kernel';
import type { BulkPurchaseState, Purchase } from './purchase';

export const bulkPurchasePhase = enumSchema(
  'BulkPurchasePhase',
  'The phase of a bulk purchase. It follows from what happened and is never set.',
  {
    DRAFT: 'The purchase is open, and nobody is invited yet.',
    OPEN: 'Members state their demand.',
    POOLED: 'The demand is closed and pooled.',
    TENDERING: 'Offers come in.',
    AWARDED: 'An award is proposed and waits for approval.',
    COMMITTING: 'Members commit.',
    ORDERED: 'The purchase goes ahead: the goods are ordered.',
    DELIVERING: 'Goods arrive.',
    SETTLING: 'The delivery is complete. Invoices, charges and payments follow.',
    CLOSED: 'All costs are shared and paid.',
    FAILED: 'The purchase failed and binds nobody.',
    CANCELLED: 'The purchase was cancelled before any goods were accepted.',
  },
);
export type BulkPurchasePhase = Static<typeof bulkPurchasePhase>;

/** The phase of a purchase. It is derived from the state and never stored. Undefined before the purchase was opened. */
export function derivePurchasePhase(state: BulkPurchaseState): BulkPurchasePhase | undefined {
  if (state.status === 'ABSENT') return undefined;
  return state.status === 'UNDERWAY' ? underwayPhase(state) : state.status;
}

function underwayPhase(purchase: Purchase): BulkPurchasePhase {
  // `accepted` has the quantity that each member gets. It is set once the delivery is complete.
  if (purchase.accepted) return 'SETTLING';
  if (purchase.deliveries.size > 0) return 'DELIVERING';
  if (purchase.confirmation) return 'ORDERED';
  if (purchase.award) return purchase.award.approvalsOutstanding === 0 ? 'COMMITTING' : 'AWARDED';
  if (!purchase.demandClosed) return purchase.invitations.isEmpty() ? 'DRAFT' : 'OPEN';
  return purchase.offers.isEmpty() ? 'POOLED' : 'TENDERING';
}
