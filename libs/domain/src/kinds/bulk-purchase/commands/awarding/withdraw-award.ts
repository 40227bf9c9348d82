// Replaces an award if the supplier will not deliver as offered.
import { accept, described, type Instant } from '@jointly/kernel';
import { spendingRefusal } from '../../../../book-owner/spending';
import { getOrThrow } from '../../../../framework/get-or-throw';
import type { AssociationLookups } from '../../../../authority';
import { reasonSchema } from '../../../../framework/schemas';
import type { BulkPurchaseEvent } from '../../events';
import { refusal } from '../../refusals';
import { compareOffers } from '../../rules/compare-offers';
import { awardedOffer, requireAwardedOffer } from '../../rules/pool';
import { hasNoConflict } from '../../../../joint-action/conflict';
import { type PurchaseRule } from '../../rules/purchase';
import type { Purchase } from '../../state/purchase';
import { awardProposedEvent, calculateAwardValue } from './award';
import { purchaseCommand } from '../purchase-command';
import { coordinatorsOnly, undoneByTwo } from '../../../../authority';

/** An award must be approved, and the goods must not be ordered yet. `confirmation` is the placed order. */
const isNotOrdered: PurchaseRule = (purchase) => {
  if (purchase.confirmation) return refusal('ALREADY_CONFIRMED');
  return awardedOffer(purchase) ? undefined : refusal('NOT_AWARDED');
};

/** The cheapest offer that can be ordered, has not expired, and is within what the buyer may spend. */
function findNextBestOffer(purchase: Purchase, now: Instant, known: AssociationLookups) {
  const isWithinLimit = (offerId: string): boolean => {
    const total = calculateAwardValue(purchase, offerId);
    const overspendingRefusal = spendingRefusal(known, { on: purchase.purchaseId, total });
    return overspendingRefusal === undefined;
  };
  // Once an award is approved, the log does not record that offers expire. So their dates are checked here.
  const isUnexpired = (offerId: string): boolean => getOrThrow(purchase.offers, offerId).expiresAt > now;
  return compareOffers(purchase)?.offers.find(
    ({ offerId, canBeOrdered }) => canBeOrdered && isUnexpired(offerId) && isWithinLimit(offerId),
  );
}

/** Members stay committed. The new price releases those whose maximum it exceeds. */
const withdrawAward = purchaseCommand({
  type: 'WithdrawAward',
  description:
    'A coordinator records, before the order, that the awarded supplier will not deliver as offered. The next best valid offer is proposed in its place, and takes effect once it is approved. It takes two people.',
  fields: { reason: described(reasonSchema, 'Why the supplier will not deliver.') },
  allowed: coordinatorsOnly,
  rules: [hasNoConflict, isNotOrdered],
  decide: ({ data, now, actor: proposedBy }, purchase, known) => {
    const { offerId, supplierId } = requireAwardedOffer(purchase);
    const withoutOffer = { ...purchase, offers: purchase.offers.delete(offerId) };
    const nextBestOffer = findNextBestOffer(withoutOffer, now, known);
    const withdrawnEvent: BulkPurchaseEvent = { type: 'AwardWithdrawn', data: { ...data, offerId, supplierId } };
    if (!nextBestOffer) return accept<BulkPurchaseEvent>(withdrawnEvent);

    const proposal = awardProposedEvent(withoutOffer, nextBestOffer.offerId, known, 'It is the next best offer.');
    return accept<BulkPurchaseEvent>(withdrawnEvent, { ...proposal, data: { ...proposal.data, proposedBy } });
  },
});

/** `undoneByTwo` makes the command wait for a second person's approval. The condition `() => true` means always. */
export const WithdrawAward = undoneByTwo(withdrawAward, () => true);
