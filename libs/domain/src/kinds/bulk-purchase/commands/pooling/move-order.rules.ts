// The rules for moving an order or a demand that was entered for the wrong member (`fromEnterpriseId`) to the right
// member (`enterpriseId`).
import { Decimal, inputRefusal, quantityFromDecimal } from '@jointly/kernel';
import { withSupplierTax } from '../../rules/estimate';
import { amountRoundedDown, exactAmount } from '../../../../framework/price';
import { noSuch } from '../../../../framework/refusals';
import { mostToHandOut } from '../../hand-out/rules';
import { refusal } from '../../refusals';
import { amountRefusal, mostMembers } from '../../rules/bounds';
import { withFollowingOrder } from '../../rules/corrected-order';
import { withMovedOrder, type Move } from '../../rules/moved-order';
import { memberQuantityRefusal } from '../../rules/packs';
import { awardedOffer } from '../../rules/pool';
import { sumQuantities } from '../../rules/pricing';
import { currencyRefusal, type PurchaseRule } from '../../rules/purchase';
import { calculateMemberQuantities, totalAccepted } from '../../rules/sharing';
import { findOrder } from '../../state/evolve/commitment';
import { belowReturnedRefusal } from '../../rules/returns';

type MoveRule = PurchaseRule<Move>;

/** The wrong member must have an order or a demand. A demand counts only until commitments close. */
const hasPartToMove: MoveRule = (purchase, { data: { fromEnterpriseId } }) => {
  if (findOrder(purchase, fromEnterpriseId)) return undefined;
  const areCommitmentsOpen = purchase.thresholdMet === undefined;
  if (areCommitmentsOpen && purchase.demands.has(fromEnterpriseId)) return undefined;
  return noSuch('order or demand of this member', 'fromEnterpriseId');
};

/**
 * The right member must have no order of its own, and no demand if only a demand is moved. If it is not invited yet,
 * the purchase must have room for one more member.
 */
const rightMemberHasNone: MoveRule = (purchase, { data: { fromEnterpriseId, enterpriseId } }) => {
  const { demands, invitations } = purchase;
  const hasSecondDemand = !findOrder(purchase, fromEnterpriseId) && demands.has(enterpriseId);
  if (findOrder(purchase, enterpriseId) || hasSecondDemand) return refusal('TAKES_PART_ALREADY');
  return invitations.has(enterpriseId) || invitations.size < mostMembers
    ? undefined
    : refusal('TOO_MANY_INVITED', { most: mostMembers });
};

const noHandOutWaits: MoveRule = ({ recordedHandOut }) => recordedHandOut && refusal('HAND_OUT_WAITS');

/**
 * The moved quantity must not exceed the wrong member's quantity. A part of it can be moved only after the goods are
 * ordered (`confirmation`). Until then, both members can still commit to what they want.
 */
const isWithinOrder: MoveRule = (purchase, { data: { fromEnterpriseId, quantity } }) => {
  if (purchase.confirmation && !awardedOffer(purchase)) return refusal('NOT_AWARDED');
  const orderOrDemand = findOrder(purchase, fromEnterpriseId) ?? purchase.demands.get(fromEnterpriseId);
  const wholeQuantity = orderOrDemand?.quantity;
  // A command without a quantity moves everything.
  if (!quantity || !wholeQuantity) return undefined;
  const excess = new Decimal(quantity.value).minus(wholeQuantity.value);
  const invalidQuantity = memberQuantityRefusal(purchase, quantity, 'quantity');
  if (invalidQuantity) return invalidQuantity;
  if (excess.gt(0)) return refusal('MORE_THAN_ORDERED', { most: wholeQuantity });
  const movesOnlyPart = excess.lt(0);
  return movesOnlyPart && !purchase.confirmation ? refusal('ONLY_WHOLE_ORDER_MOVES') : undefined;
};

/**
 * To take over an order, the right member must name a maximum price that covers the order's cost. If that cost has
 * risen above the wrong member's maximum, it is enough to match the wrong member's maximum.
 */
const coversPrice: MoveRule = (purchase, { data: { fromEnterpriseId, maximumLandedUnitPrice: maximum } }) => {
  const field = 'maximumLandedUnitPrice';
  const order = findOrder(purchase, fromEnterpriseId);
  if (!order) return maximum ? inputRefusal(field, 'must be left out, since a demand binds nobody') : undefined;
  if (!maximum) return inputRefusal(field, 'must be given for an order');
  const invalidPriceRefusal =
    currencyRefusal(purchase, maximum, field) ?? amountRefusal(exactAmount(maximum, order.quantity), field);
  if (invalidPriceRefusal) return invalidPriceRefusal;

  // The member's cost is known only once the goods are ordered.
  const share = purchase.confirmation?.shares.get(fromEnterpriseId);
  if (!share) return undefined;
  const mostWrongMemberPays = amountRoundedDown(order.maximumLandedUnitPrice, order.quantity);
  const mostRightMemberPays = amountRoundedDown(maximum, order.quantity);
  const costToCover = Decimal.min(withSupplierTax(purchase, share).minor, mostWrongMemberPays);
  return mostRightMemberPays.lt(costToCover) ? refusal('MAXIMUM_BELOW_ORDER_PRICE') : undefined;
};

/**
 * After the move, members together must not take more goods than can be handed out. A hand-out records what members
 * really took. If only a part of an order is moved, the hand-out may still list these goods for the wrong member, so
 * that they would count twice.
 */
const fitsHandOut: MoveRule = (purchase, { data }) => {
  if (!purchase.accepted || !purchase.handOut) return undefined;
  const purchaseAfterMove = withFollowingOrder(withMovedOrder(purchase, data));
  const memberQuantities = calculateMemberQuantities(purchaseAfterMove, totalAccepted(purchaseAfterMove));
  const takenQuantity = sumQuantities(memberQuantities.map(([, quantity]) => quantity));
  const maximumQuantity = mostToHandOut(purchase);
  return takenQuantity.lte(maximumQuantity)
    ? undefined
    : refusal('HANDED_OUT_TO_OTHERS', { most: quantityFromDecimal(maximumQuantity, purchase.item.unit) });
};

const coversReturns: MoveRule = (purchase, { data }) =>
  purchase.accepted && belowReturnedRefusal(withFollowingOrder(withMovedOrder(purchase, data)));

export const canBeMoved = [
  hasPartToMove,
  rightMemberHasNone,
  noHandOutWaits,
  isWithinOrder,
  coversPrice,
  fitsHandOut,
  coversReturns,
];
