// Replaces an award if the supplier will not deliver as offered.
import { accept, described } from '@jointly/kernel';
import { spendingRefusal } from '../../../../book-owner/spending';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { reasonSchema } from '../../../../framework/schemas';
import type { BulkPurchaseEvent } from '../../events';
import { refusal } from '../../refusals';
import { compareOffers } from '../../rules/compare-offers';
import { awardedOffer } from '../../rules/pool';
import { hasNoConflict } from '../../../../joint-action/conflict';
import { type PurchaseRule } from '../../rules/purchase';
import { awardProposedEvent, awardValue } from './award';
import { purchaseCommand } from '../purchase-command';
import { coordinatorsOnly, undoneByTwo } from '../../../../authority';

const isNotOrdered: PurchaseRule = (purchase) => {
  if (purchase.confirmation) return refusal('ALREADY_CONFIRMED');
  return awardedOffer(purchase) ? undefined : refusal('NOT_AWARDED');
};

/** Members stay committed. The new price releases those whose maximum it exceeds. */
const withdrawAward = purchaseCommand({
  type: 'WithdrawAward',
  description:
    'A coordinator records, before the order, that the awarded supplier will not deliver as offered. The next best valid offer is proposed in its place, and takes effect once it is approved. It takes two people.',
  fields: { reason: described(reasonSchema, 'Why the supplier will not deliver.') },
  allowed: coordinatorsOnly,
  rules: [hasNoConflict, isNotOrdered],
  decide: ({ data, now, actor: proposedBy }, purchase, known) => {
    const { offerId, supplierId } = awardedOffer(purchase)!;
    const withoutOffer = { ...purchase, offers: purchase.offers.delete(offerId) };
    const isWithinLimit = (id: string): boolean =>
      !spendingRefusal(known, { on: purchase.purchaseId, total: awardValue(withoutOffer, id) });
    // Once an award is approved, the log no longer records that offers expire. So their dates are checked here.
    const next = compareOffers(withoutOffer)?.offers.find(
      ({ offerId: id, canBeOrdered }) =>
        canBeOrdered && getOrThrow(withoutOffer.offers, id).expiresAt > now && isWithinLimit(id),
    );
    const proposed = next && awardProposedEvent(withoutOffer, next.offerId, known, 'It is the next best offer.');
    return accept<BulkPurchaseEvent>(
      { type: 'AwardWithdrawn', data: { ...data, offerId, supplierId } },
      ...(proposed ? [{ ...proposed, data: { ...proposed.data, proposedBy } }] : []),
    );
  },
});

export const WithdrawAward = undoneByTwo(withdrawAward, () => true);
