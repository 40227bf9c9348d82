// The "pool" is the quantity that members buy together, with the number of these members. This file calculates the
// pools of demands and of commitments, and finds the offers that price them.
import { Decimal, orThrow, quantityToDecimal, type EnterpriseId } from '@jointly/kernel';
import { landedTotal, type Pool, toPool } from './pricing';
import type { Offer, Purchase } from '../state/purchase';
import type { Priced } from '../state/exchange';

/**
 * The demands under the current terms. After a change to the members' disadvantage, an older demand does not count
 * until its member agrees again.
 */
export const currentDemands = ({ demands, answersCountFrom }: Purchase) =>
  demands.filter(({ termsVersion }) => termsVersion >= answersCountFrom);

/** The quantity that members intend to buy under the current terms. */
export const demandPool = (purchase: Purchase): Pool => toPool(currentDemands(purchase));

/** The quantity for which offers are made: the demand or, at a known price, the largest quantity. */
export const plannedQuantity = (purchase: Purchase): Decimal =>
  purchase.knownPrice ? quantityToDecimal(purchase.knownPrice.maximumQuantity) : demandPool(purchase).quantity;

/**
 * The value to which the limits for awards apply, in minor units. At a known price, it is that of the dearest possible
 * order, which may be just below a cheaper tier.
 */
export function calculateOfferValue(offer: Priced, purchase: Purchase, largest = purchase.knownPrice?.maximumQuantity) {
  if (!largest) return landedTotal(offer, purchase, demandPool(purchase).quantity);
  const step = new Decimal(10).pow(-purchase.item.unitDecimals);
  const belowTiers = offer.tiers.slice(1).map(({ from }) => Decimal.min(new Decimal(from).minus(step), largest.value));
  const quantities = [quantityToDecimal(largest), ...belowTiers];
  return Decimal.max(...quantities.map((quantity) => landedTotal(offer, purchase, quantity)));
}

/** The quantity that members are committed to. */
export const committedPool = ({ committedQuantity, commitments }: Purchase): Pool => ({
  quantity: quantityToDecimal(committedQuantity),
  members: commitments.count(({ released }) => !released),
});

/**
 * The quantity that can be expected now: all commitments, and the demands of members that have not committed yet.
 * `except` leaves one member out, to calculate its price for a new quantity.
 */
export function expectedPool(purchase: Purchase, except?: EnterpriseId): Pool {
  const uncommittedDemand = toPool(
    currentDemands(purchase).filter((_, id) => id !== except && !purchase.commitments.has(id)),
  );
  const excludedCommitment = except && purchase.commitments.get(except);
  const committed = committedPool(purchase);
  return {
    quantity: committed.quantity.minus(excludedCommitment?.quantity.value ?? 0).plus(uncommittedDemand.quantity),
    members: committed.members - (excludedCommitment ? 1 : 0) + uncommittedDemand.members,
  };
}

/** The smallest pool with which the purchase goes ahead, if a member takes this quantity. */
export const smallestPool = ({ terms }: Purchase, taken: Decimal): Pool => ({
  quantity: Decimal.max(taken, quantityToDecimal(terms.minimumQuantity)),
  members: terms.minimumMembers,
});

/**
 * Returns the pool on which a member's expected price is based, including its own quantity `taken`. Normally this is
 * the expected pool. If members may not see each other's quantities (`banded`), a price for the exact pool would let
 * them calculate its size. They then get the price for the coarse step that was last published, or for the minimum
 * quantity if that is larger.
 */
export function quotedPool(purchase: Purchase, enterprise: EnterpriseId, taken: Decimal, banded: boolean): QuotedPool {
  // `leftOutAt` is set once members that had not prepaid were left out. The price may then have risen, and the others
  // need the exact price to decide whether they stay.
  if (!banded || purchase.leftOutAt !== undefined) {
    const others = expectedPool(purchase, enterprise);
    return { quantity: others.quantity.plus(taken), members: others.members + 1, basis: 'EXPECTED' };
  }
  // `told` is the published step, in percent of the minimum quantity.
  const { progress, terms } = purchase;
  const percentOfMinimum = Math.max(100, progress.told);
  const publishedQuantity = quantityToDecimal(terms.minimumQuantity).times(percentOfMinimum / 100);
  return {
    quantity: Decimal.max(taken, publishedQuantity),
    members: terms.minimumMembers,
    basis: progress.told > 100 ? 'BAND' : 'THRESHOLD',
  };
}

/** Whether members see only in coarse steps how full the pool is, and not what others take. */
export const isBanded = ({ disclosure }: Purchase): boolean => disclosure === 'BANDED';

export type QuotedPool = Pool & { readonly basis: 'EXPECTED' | 'BAND' | 'THRESHOLD' };

/** The offer with an approved award, under which members commit. */
export function awardedOffer({ award, offers }: Purchase): Offer | undefined {
  return award?.approvalsOutstanding === 0 ? offers.get(award.offerId) : undefined;
}

/** The offer with an approved award, where an earlier rule or event guarantees that there is one. */
export const requireAwardedOffer = (purchase: Purchase): Offer => orThrow(awardedOffer(purchase), 'the awarded offer');

/** The offers under the current terms that have not expired. */
export const openOffers = ({ offers, answersCountFrom }: Purchase): Offer[] =>
  [...offers.values()].filter((offer) => !offer.expired && offer.termsVersion >= answersCountFrom);
