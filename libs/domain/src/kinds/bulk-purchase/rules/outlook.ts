// Calculates which members would stay committed at the price that the commitments reach.
import { oncePerState, ifSet, quantityToDecimal, type EnterpriseId } from '@jointly/kernel';
import { estimateBill, canBeOrdered, landedTotal, type Pool, toPool } from './pricing';
import { amountRoundedDown } from '../../../framework/price';
import { awardedOffer } from './pool';
import type { Commitment, Offer, Purchase } from '../state/purchase';

export type FailureReason =
  | 'NO_AWARD'
  | 'THRESHOLD_NOT_MET'
  | 'MINIMUM_ORDER_NOT_REACHED'
  | 'DIRECT_AWARD_LIMIT_EXCEEDED';

/** What would happen to the purchase if it were decided now. */
export interface Outlook {
  /** The members that would be committed. The price exceeds the maximum of none of them. */
  readonly bound: ReadonlyMap<EnterpriseId, Commitment>;
  /** The members whose maximum price is below the price with all costs. */
  readonly released: ReadonlyMap<EnterpriseId, Commitment>;
  readonly pool: Pool;
  /** Why the purchase could not go ahead. */
  readonly failure?: FailureReason;
}

/**
 * Calculates who would stay committed, and whether the purchase could go ahead. It starts with all commitments, and
 * releases the members for whom the price is too high. The smaller pool may fall into a dearer price tier, so this is
 * repeated until the price suits all who remain. `oncePerState` caches the result for each state of the purchase.
 */
export const calculatePurchaseOutlook = oncePerState((purchase: Purchase): Outlook => {
  const offer = awardedOffer(purchase);
  const bound = new Map(purchase.commitments);
  const released = new Map<EnterpriseId, Commitment>();
  let toRelease = listMembersAboveMaximum(purchase, offer, bound);
  while (toRelease.length > 0) {
    for (const [id, commitment] of toRelease) {
      bound.delete(id);
      released.set(id, commitment);
    }
    toRelease = listMembersAboveMaximum(purchase, offer, bound);
  }
  const pool = toPool(bound);
  const failure = findFailure(purchase, offer, pool);
  return { bound, released, pool, ...ifSet({ failure }) };
});

/**
 * Lists the members for whom the price is too high, if exactly the members in `bound` buy together. A member's share,
 * rounded up, is compared with its maximum price times its quantity, rounded down. So the result does not depend on who
 * gets an odd cent.
 */
export function listMembersAboveMaximum(
  purchase: Purchase,
  offer: Offer | undefined,
  bound: ReadonlyMap<EnterpriseId, Commitment>,
): [EnterpriseId, Commitment][] {
  if (!offer) return [];
  const pool = toPool(bound);
  return [...bound].filter(([, { quantity, maximumLandedUnitPrice }]) => {
    const share = estimateBill(offer, purchase, pool, quantityToDecimal(quantity)).landed;
    return share.gt(amountRoundedDown(maximumLandedUnitPrice, quantity));
  });
}

function findFailure(purchase: Purchase, offer: Offer | undefined, pool: Pool): FailureReason | undefined {
  const { terms, award } = purchase;
  if (!offer || !award) return 'NO_AWARD';
  if (pool.members < terms.minimumMembers || pool.quantity.lt(terms.minimumQuantity.value)) return 'THRESHOLD_NOT_MET';
  if (!canBeOrdered(offer, pool.quantity)) return 'MINIMUM_ORDER_NOT_REACHED';
  // An award has a limit if it needed only one approval because it was small. The purchase may not exceed it.
  const { limit } = award;
  return limit && landedTotal(offer, purchase, pool.quantity).gt(limit.minor)
    ? 'DIRECT_AWARD_LIMIT_EXCEEDED'
    : undefined;
}
