// The rules for moving an order or a demand that was entered for the wrong member (`fromEnterpriseId`) to the right
// member (`enterpriseId`).
import { Decimal, inputRefusal, quantityFromDecimal } from '@jointly/kernel';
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

type MoveRule = PurchaseRule<Move>;

/** A demand counts only until commitments close. */
const hasPartToMove: MoveRule = (purchase, { data: { fromEnterpriseId } }) => {
  if (findOrder(purchase, fromEnterpriseId)) return undefined;
  const areCommitmentsOpen = purchase.thresholdMet === undefined;
  if (areCommitmentsOpen && purchase.demands.has(fromEnterpriseId)) return undefined;
  return noSuch('order or demand of this member', 'fromEnterpriseId');
};

const rightMemberHasNone: MoveRule = (purchase, { data: { fromEnterpriseId, enterpriseId } }) => {
  const { demands, invitations } = purchase;
  const hasSecondDemand = !findOrder(purchase, fromEnterpriseId) && demands.has(enterpriseId);
  if (findOrder(purchase, enterpriseId) || hasSecondDemand) return refusal('TAKES_PART_ALREADY');
  return invitations.has(enterpriseId) || invitations.size < mostMembers
    ? undefined
    : refusal('TOO_MANY_INVITED', { most: mostMembers });
};

const noHandOutWaits: MoveRule = ({ recordedHandOut }) => recordedHandOut && refusal('HAND_OUT_WAITS');

/** Until the goods are ordered, both members can still commit to what they want. So only the whole is moved. */
const isWithinOrder: MoveRule = (purchase, { data: { fromEnterpriseId, quantity } }) => {
  if (purchase.confirmation && !awardedOffer(purchase)) return refusal('NOT_AWARDED');
  const whole = (findOrder(purchase, fromEnterpriseId) ?? purchase.demands.get(fromEnterpriseId))?.quantity;
  if (!quantity || !whole) return undefined;
  const excess = new Decimal(quantity.value).minus(whole.value);
  const invalidQuantity = memberQuantityRefusal(purchase, quantity, 'quantity');
  if (invalidQuantity) return invalidQuantity;
  if (excess.gt(0)) return refusal('MORE_THAN_ORDERED', { most: whole });
  return excess.lt(0) && !purchase.confirmation ? refusal('ONLY_WHOLE_ORDER_MOVES') : undefined;
};

/**
 * The right member's maximum price must cover the cost of the order, or it would have been released. If the cost has
 * risen above the wrong member's maximum since, that maximum is enough.
 */
const coversPrice: MoveRule = (purchase, { data: { fromEnterpriseId, maximumLandedUnitPrice: maximum } }) => {
  const field = 'maximumLandedUnitPrice';
  const order = findOrder(purchase, fromEnterpriseId);
  if (!order) return maximum && inputRefusal(field, 'must be left out, since a demand binds nobody');
  if (!maximum) return inputRefusal(field, 'must be given for an order');
  const refused =
    currencyRefusal(purchase, maximum, field) ?? amountRefusal(exactAmount(maximum, order.quantity), field);
  const cost = purchase.confirmation?.shares.get(fromEnterpriseId)?.cost;
  if (refused || !cost) return refused;
  const costToCover = Decimal.min(cost.minor, amountRoundedDown(order.maximumLandedUnitPrice, order.quantity));
  return amountRoundedDown(maximum, order.quantity).lt(costToCover) ? refusal('MAXIMUM_BELOW_ORDER_PRICE') : undefined;
};

/** If only a part is moved, a hand-out may still state that the other member took these goods. */
const fitsHandOut: MoveRule = (purchase, { data }) => {
  if (!purchase.accepted || !purchase.handOut) return undefined;
  const after = withFollowingOrder(withMovedOrder(purchase, data));
  const taken = sumQuantities(calculateMemberQuantities(after, totalAccepted(after)).map(([, quantity]) => quantity));
  const most = mostToHandOut(purchase);
  return taken.lte(most)
    ? undefined
    : refusal('HANDED_OUT_TO_OTHERS', { most: quantityFromDecimal(most, purchase.item.unit) });
};

export const canBeMoved = [hasPartToMove, rightMemberHasNone, noHandOutWaits, isWithinOrder, coversPrice, fitsHandOut];
