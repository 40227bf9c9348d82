// A purchase as lists of joint actions show it.
import {
  committedPool,
  demandPool,
  inWholePacks,
  packSizeOf,
  phaseOf,
  type BulkPurchasePhase,
  type BulkPurchaseState,
  type Pool,
  type Purchase,
} from '@jointly/domain';
import { Decimal, quantityOf, type AssociationId } from '@jointly/kernel';
import { bookIdOf } from '../document';
import type { ActionDocument, PurchaseDocument, Volume } from './documents';

/** Makes the entry from the state that decisions are based on, and from the stored document. */
export function toAction(
  association: AssociationId,
  state: BulkPurchaseState,
  { openedBy, phaseSince, since: firstEvent }: PurchaseDocument,
): ActionDocument {
  // Entries are made only after an event of the purchase, so it exists.
  const purchase = state as Purchase;
  const { terms, item, progress } = purchase;

  const committed = committedPool(purchase);
  const gap = {
    quantity: inWholePacks(
      purchase,
      Decimal.max(0, new Decimal(terms.minimumQuantity.value).minus(committed.quantity)),
    ),
    members: Math.max(0, terms.minimumMembers - committed.members),
  };
  const volume = ({ quantity, members }: Pool): Volume => ({ quantity: quantityOf(quantity, item.unit), members });
  return {
    kind: 'bulkPurchase',
    association,
    id: purchase.purchaseId,
    clusterId: purchase.clusterId,
    title: purchase.title,
    phase: phaseOf(state) as BulkPurchasePhase,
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
    packSize: packSizeOf(purchase) ?? null,
    collection: purchase.collection ?? null,
    deliveryAt: purchase.deliveryAt ?? null,
    demanded: volume(demandPool(purchase)),
    committed: volume(committed),
    // All participants see the same coarse step, so that it reveals no member's quantity.
    progress: progress.told,
    thresholdMet: purchase.thresholdMet ?? null,
    gap: volume(gap),
    since: firstEvent,
  };
}
