// Builds the entry of a purchase in the list of joint actions.
import {
  committedPool,
  demandPool,
  inWholePacks,
  calculatePackSize,
  derivePurchasePhase,
  type BulkPurchasePhase,
  type BulkPurchaseState,
  type Pool,
  type Purchase,
} from '@jointly/domain';
import { Decimal, quantityFromDecimal, type AssociationId } from '@jointly/kernel';
import { bookIdOf } from '../document';
import type { ActionDocument, PurchaseDocument, Volume } from './documents';

/** Makes the entry from the state that decisions are based on, and from the stored document. */
export function toAction(
  association: AssociationId,
  state: BulkPurchaseState,
  { openedBy, phaseSince, since }: PurchaseDocument,
): ActionDocument {
  // Entries are made only after an event of the purchase, so it exists.
  const purchase = state as Purchase;
  const { terms, item, progress } = purchase;

  const committed = committedPool(purchase);
  const toVolume = ({ quantity, members }: Pool): Volume => ({
    quantity: quantityFromDecimal(quantity, item.unit),
    members,
  });
  return {
    kind: 'bulkPurchase',
    association,
    id: purchase.purchaseId,
    clusterId: purchase.clusterId,
    title: purchase.title,
    phase: derivePurchasePhase(state) as BulkPurchasePhase,
    item,
    bookId: bookIdOf(purchase.purchaseId),
    currency: purchase.currency,
    termsVersion: purchase.termsVersion,
    answersCountFrom: purchase.answersCountFrom,
    demandClosesAt: terms.demandClosesAt,
    commitmentsCloseAt: terms.commitmentsCloseAt,
    openedAt: purchase.openedAt,
    disclosure: purchase.disclosure,
    openedBy,
    phaseSince,
    threshold: { quantity: terms.minimumQuantity, members: terms.minimumMembers },
    packSize: calculatePackSize(purchase) ?? null,
    collection: purchase.collection ?? null,
    deliveryAt: purchase.deliveryAt ?? null,
    demanded: toVolume(demandPool(purchase)),
    committed: toVolume(committed),
    // `told` is the coarse step of progress that was published to members. An exact figure could reveal a quantity.
    progress: progress.told,
    thresholdMet: purchase.thresholdMet ?? null,
    gap: toVolume(calculateGap(purchase, committed)),
    since,
  };
}

/** Calculates the quantity and the number of members that the commitments still lack to reach the threshold. */
function calculateGap(purchase: Purchase, committed: Pool): Pool {
  const { minimumQuantity, minimumMembers } = purchase.terms;
  const missingQuantity = Decimal.max(0, new Decimal(minimumQuantity.value).minus(committed.quantity));
  return {
    quantity: inWholePacks(purchase, missingQuantity),
    members: Math.max(0, minimumMembers - committed.members),
  };
}
