// Suggests a maximum price for each member's commitment. A member whose maximum is below the final price drops out of
// the purchase. The suggested price is high enough even if the purchase only just reaches its threshold, which is the
// minimum quantity and number of members in its terms.
import { Type, type Static } from '@sinclair/typebox';
import { Decimal, described, named, oncePerState, quantityToDecimal, type EnterpriseId } from '@jointly/kernel';
import { estimateBill } from './pricing';
import { pricePerUnit, unitPriceSchema } from '../../../framework/price';
import { idSchema, objectSchema } from '../../../framework/schemas';
import { listMembersAboveMaximum, calculatePurchaseOutlook } from './outlook';
import { awardedOffer, committedPool, isBanded, quotedPool, smallestPool } from './pool';
import type { Purchase } from '../state/purchase';

export const orderPriceShape = named(
  'OrderPrice',
  'The price to which a member has to agree, so that its order counts as soon as the threshold is reached.',
  objectSchema({
    enterpriseId: described(Type.Unsafe<EnterpriseId>(idSchema), 'The member enterprise, as the register lists it.'),
    unitPrice: described(
      unitPriceSchema,
      'The price per unit with all costs, for what the member ordered or, before that, asked for.',
    ),
    holdsBack: described(
      Type.Boolean(),
      'Whether enough is ordered, but the purchase can’t go ahead, and this member’s own maximum price is too low.',
    ),
  }),
);
export type OrderPrice = Static<typeof orderPriceShape>;

/**
 * Returns one price for each invited member, or none while no offer is awarded. `oncePerState` caches the result for
 * each state of the purchase.
 */
export const orderPrices = oncePerState((purchase: Purchase): OrderPrice[] => {
  const offer = awardedOffer(purchase);
  if (!offer) return [];
  const { terms, invitations, commitments, demands, currency } = purchase;
  const threshold = quantityToDecimal(terms.minimumQuantity);
  const membersHoldingBack = membersWithTooLowMaximum(purchase);
  return [...invitations.keys()].map((enterpriseId) => {
    const statedQuantity = (commitments.get(enterpriseId) ?? demands.get(enterpriseId))?.quantity;
    // Whoever has named no quantity is taken to buy an equal part of the threshold.
    const memberQuantity = statedQuantity ? quantityToDecimal(statedQuantity) : threshold.div(terms.minimumMembers);
    // A pool is a total quantity with its number of members. The quoted one is the expected pool or, if members may not
    // see each other's quantities (`isBanded`), the coarse step that was last published.
    const pools = [
      smallestPool(purchase, memberQuantity),
      quotedPool(purchase, enterpriseId, memberQuantity, isBanded(purchase)),
    ];
    // The price has to cover the member's share both in the smallest pool and in the pool that it is quoted.
    const shares = pools.map((pool) => estimateBill(offer, purchase, pool, memberQuantity).landed);
    const neededPrice = pricePerUnit(Decimal.max(...shares), memberQuantity, currency);
    // The maximum that the coordinator stated for a purchase at a known price.
    const askedPrice = purchase.knownPrice?.maximumUnitPrice;
    return {
      enterpriseId,
      unitPrice: askedPrice && new Decimal(askedPrice.amount).gt(neededPrice.amount) ? askedPrice : neededPrice,
      holdsBack: membersHoldingBack.has(enterpriseId),
    };
  });
});

/**
 * Returns the members that hold the purchase back, because their maximum is below the present price. There are such
 * members only if all commitments together reach the threshold, but those that accept the price don't.
 */
function membersWithTooLowMaximum(purchase: Purchase): ReadonlyMap<EnterpriseId, unknown> {
  const { quantity, members } = committedPool(purchase);
  const { minimumQuantity, minimumMembers } = purchase.terms;
  const isEnough = members >= minimumMembers && quantity.gte(minimumQuantity.value);
  const failsOnPrice = isEnough && calculatePurchaseOutlook(purchase).failure === 'THRESHOLD_NOT_MET';
  if (!failsOnPrice) return new Map();
  const allCommitments = new Map(purchase.commitments);
  return new Map(listMembersAboveMaximum(purchase, awardedOffer(purchase), allCommitments));
}
