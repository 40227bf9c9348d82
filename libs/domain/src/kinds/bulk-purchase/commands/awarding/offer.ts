// Records a supplier's offer, or corrects one. Where suppliers were invited to sealed bids, a supplier may hand in a
// "bid on paper". An officer enters it with the same command, and it becomes an offer once another person has confirmed
// it.
import { accept, optional, described, firstRefusal, type PersonId } from '@jointly/kernel';
import {
  requiresRole,
  supplierIsActive,
  coordinatorsOnly,
  undoneByTwo,
  type AssociationLookups,
  type SupplierLookups,
  type PolicyOn,
} from '../../../../authority';
import { spendingRefusal } from '../../../../book-owner/spending';
import { withSupplier } from '../../../../framework/lookups';
import { idSchema } from '../../../../framework/schemas';
import { hasNoConflict } from '../../../../joint-action/conflict';
import { evidenceSchema } from '../../../../parts/evidence';
import { offerFields, type BulkPurchaseEvent } from '../../events';
import { isBestOffer } from '../../rules/compare-offers';
import { awardedOffer } from '../../rules/pool';
import { hasDemand, type PurchaseRule, correctedId, type Correcting } from '../../rules/purchase';
import type { Purchase } from '../../state/purchase';
import { findCorrectedBid, isFairToBidders } from '../../tender/correct-bid';
import { needsNoSealedBid, bidsAreNotSealed } from '../../tender/rules';
import { purchaseCommand } from '../purchase-command';
import { withRecordedOffer } from '../../state/evolve/award';
import {
  awardProposedEvent,
  calculateAwardValue,
  baselineIsVerified,
  correctionRefusal,
  demandIsClosed,
  isAnOffer,
  newOfferId,
  nothingAwarded,
} from './award';
import { areBidsSealed } from '../../tender/tender';
import { replacedReason } from '../../../../framework/approval';
import { withSame } from '../../../../framework/replacing';

/**
 * A cluster development agent (CDA) may record offers. It has to be impartial, so it neither proposes nor approves
 * awards.
 */
const mayRecordOffers: readonly PolicyOn<AssociationLookups & SupplierLookups>[] = [
  requiresRole('COORDINATOR', 'CDA'),
  supplierIsActive,
];

/** A new offer needs a purchase without an award. While bids are sealed, only a bid on paper can be corrected. */
const canBeRecorded: PurchaseRule<Correcting> = (purchase, command, known) => {
  const corrects = correctedId(command.data);
  if (corrects === undefined) return nothingAwarded(purchase, command, known);
  const isOnPaper = findCorrectedBid(purchase, command.data) !== undefined;
  const uncorrectableRefusal = correctionRefusal(purchase, corrects);
  if (uncorrectableRefusal) return uncorrectableRefusal;
  return isOnPaper ? undefined : bidsAreNotSealed(purchase, command, known);
};

/** The correction of an awarded offer ends its award, which a cluster development agent may not do. */
const mayEndAward: PurchaseRule<Correcting, AssociationLookups> = (purchase, command, known) =>
  purchase.award && purchase.award.offerId === correctedId(command.data)
    ? firstRefusal(coordinatorsOnly, command, purchase, known)
    : undefined;

/**
 * Correcting the awarded offer ends its award. This returns the event that proposes the corrected offer for a new
 * award. It returns no event if another offer is cheaper, or if the total exceeds what the buyer may spend.
 */
function proposedAgainEvents(purchase: Purchase, offerId: string, proposedBy: PersonId, known: AssociationLookups) {
  const total = calculateAwardValue(purchase, offerId);
  const overspendingRefusal = spendingRefusal(known, { on: purchase.purchaseId, total });
  if (overspendingRefusal || !isBestOffer(purchase, offerId)) return [];
  const proposalEvent = awardProposedEvent(purchase, offerId, known);
  return [{ ...proposalEvent, data: { ...proposalEvent.data, proposedBy } }];
}

/** Rejects the supplier's bids on paper that wait for confirmation. Only such bids have `enteredBy`. */
const rejectWaitingPaperBids = ({ purchaseId, offers }: Purchase, supplierId: string): BulkPurchaseEvent[] =>
  [...offers.values()]
    .filter((offer) => offer.enteredBy !== undefined && offer.supplierId === supplierId)
    .map(({ offerId }) => ({
      type: 'PaperBidRejected',
      data: { purchaseId, offerId, supplierId, reason: replacedReason },
    }));

const recordOffer = purchaseCommand({
  type: 'RecordOffer',
  description:
    'A coordinator records a supplier’s offer on the pooled quantity, or corrects one. When sealed bids are opened, it is a bid on paper, which another person has to confirm, as they do its correction. One person is enough: prices count only once another person approves them.',
  fields: {
    ...offerFields,
    evidence: described(evidenceSchema, 'The offer as it was received.'),
    corrects: optional(
      idSchema,
      'An offer that was entered wrongly. If its award was approved, the correction waits for a second person, and the award then has to be approved again. Commitments stay.',
    ),
  },
  lookups: withSupplier,
  allowed: mayRecordOffers,
  rules: [
    hasNoConflict,
    demandIsClosed,
    hasDemand,
    baselineIsVerified,
    canBeRecorded,
    mayEndAward,
    isFairToBidders,
    isAnOffer,
    // Above the association's limit, an offer has to be a sealed bid.
    needsNoSealedBid,
  ],
  replacesWaiting: withSame('corrects'),
  decide: (command, purchase, known) => {
    const { id, actor, data, now } = command;
    const { termsVersion, tender, award } = purchase;
    const offer = { offerId: newOfferId(id), ...data, termsVersion };
    const isBidOnPaper = areBidsSealed(tender) || findCorrectedBid(purchase, data) !== undefined;
    if (isBidOnPaper)
      return accept(...rejectWaitingPaperBids(purchase, data.supplierId), {
        type: 'PaperBidEntered',
        data: { ...offer, receivedAt: now },
      });
    const recordedEvent: BulkPurchaseEvent = { type: 'OfferRecorded', data: offer };
    const correctsAwardedOffer = award !== undefined && award.offerId === data.corrects;
    if (!correctsAwardedOffer) return accept<BulkPurchaseEvent>(recordedEvent);

    const purchaseAfter = withRecordedOffer(purchase, offer);
    return accept<BulkPurchaseEvent>(recordedEvent, ...proposedAgainEvents(purchaseAfter, offer.offerId, actor, known));
  },
});

/**
 * `undoneByTwo` makes the command wait for a second person's approval if it corrects the awarded offer. A bid on paper
 * is exempt, since its correction waits for a confirmation anyway.
 */
export const RecordOffer = undoneByTwo(
  recordOffer,
  (purchase: Purchase, data) =>
    data.corrects !== undefined &&
    awardedOffer(purchase)?.offerId === data.corrects &&
    !findCorrectedBid(purchase, data),
);
