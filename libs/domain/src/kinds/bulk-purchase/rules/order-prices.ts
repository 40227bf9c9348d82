// The maximum prices that members have to agree to, so that their orders count once the threshold is reached.
import { Type, type Static } from '@sinclair/typebox';
import { Decimal, described, named, oncePerState, quantityToDecimal, type EnterpriseId } from '@jointly/kernel';
import { pricePerUnit, unitPriceSchema } from '../../../framework/price';
import { idSchema, objectSchema } from '../../../framework/schemas';
import { listMembersAboveMaximum, calculatePurchaseOutlook } from './outlook';
import { awardedOffer, committedPool, isBanded, quotedPool, smallestPool } from './pool';
import { highestShare, poolCost } from './pricing';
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

/** One price for each invited member. Empty as long as no offer is awarded. */
export const orderPrices = oncePerState((purchase: Purchase): OrderPrice[] => {
  const offer = awardedOffer(purchase);
  if (!offer) return [];
  const { terms, invitations, commitments, demands, currency } = purchase;
  const threshold = quantityToDecimal(terms.minimumQuantity);
  const tooLow = membersWithTooLowMaximum(purchase);
  return [...invitations.keys()].map((enterpriseId) => {
    const statedQuantity = (commitments.get(enterpriseId) ?? demands.get(enterpriseId))?.quantity;
    // Whoever has named no quantity is taken to buy an equal part of the threshold.
    const taken = statedQuantity ? quantityToDecimal(statedQuantity) : threshold.div(terms.minimumMembers);
    const pools = [smallestPool(purchase, taken), quotedPool(purchase, enterpriseId, taken, isBanded(purchase))];
    // The price has to cover the member's share both in the smallest pool and in the pool that it is quoted.
    const shares = pools.map((pool) => highestShare(poolCost(offer, purchase, pool.quantity), pool, taken));
    const largestShare = Decimal.max(...shares);
    return {
      enterpriseId,
      unitPrice: pricePerUnit(largestShare, taken, currency),
      holdsBack: tooLow.has(enterpriseId),
    };
  });
});

/**
 * The members whose maximum is below the present price, if all orders together reach the threshold and the purchase
 * still can't go ahead. Without these members, the price rises for the others.
 */
function membersWithTooLowMaximum(purchase: Purchase): ReadonlyMap<EnterpriseId, unknown> {
  const { quantity, members } = committedPool(purchase);
  const { minimumQuantity, minimumMembers } = purchase.terms;
  const isEnough = members >= minimumMembers && quantity.gte(minimumQuantity.value);
  return isEnough && calculatePurchaseOutlook(purchase).failure === 'THRESHOLD_NOT_MET'
    ? new Map(listMembersAboveMaximum(purchase, awardedOffer(purchase), new Map(purchase.commitments)))
    : new Map();
}
