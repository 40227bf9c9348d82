// What changes if a member's order was entered for another member, and is moved to the right one.
import { Decimal, money, quantityFromDecimal, type Quantity } from '@jointly/kernel';
import type { Values } from '../../../framework/changes';
import type { UnitPrice } from '../../../framework/price';
import type { MovedBetween } from '../../../joint-action/moving';
import { findOrder, withCommitment, withMovedPart, withQuantity } from '../state/evolve/commitment';
import type { Commitment, Purchase } from '../state/purchase';
import { describeCommitment, describeSharing, withFollowingOrder } from './corrected-order';
import { estimatedCost } from './estimate';
import { calculatePurchasePrepayment } from './prepayment';

export interface Move extends MovedBetween {
  readonly quantity?: Quantity;
  readonly maximumLandedUnitPrice?: UnitPrice;
}

/**
 * Splits the order into the right member's commitment (`moved`) and the quantity that stays with the wrong member
 * (`rest`). Returns undefined if there is only a demand.
 */
export function splitOrder(purchase: Purchase, move: Move) {
  const order = findOrder(purchase, move.fromEnterpriseId);
  if (!order) return undefined;
  const { enterpriseId, quantity = order.quantity, maximumLandedUnitPrice = order.maximumLandedUnitPrice } = move;
  const left = new Decimal(order.quantity.value).minus(quantity.value);
  const cost = left.isZero() ? order.estimatedCost : estimatedCost(purchase, enterpriseId, quantity);
  const moved: Commitment = { ...order, quantity, maximumLandedUnitPrice, estimatedCost: cost };
  return { moved, rest: quantityFromDecimal(left, quantity.unit) };
}

/** A demand goes along with the whole order, unless one of the two members has really asked for goods. */
export function findMovedDemand(purchase: Purchase, move: Move) {
  const { demands, delegates } = purchase;
  const split = splitOrder(purchase, move);
  // The wrong member really asked if its own delegate acted, and the right member if it has a demand.
  const hasReallyAsked = delegates.has(move.fromEnterpriseId) || demands.has(move.enterpriseId);
  if (split && (hasReallyAsked || split.rest.value !== '0')) return undefined;
  return demands.get(move.fromEnterpriseId);
}

/** The purchase with the two members' new commitments, before the order follows them. */
export function withMovedOrder(purchase: Purchase, move: Move): Purchase {
  const split = splitOrder(purchase, move);
  if (!split) return purchase;
  const lowered = withQuantity(purchase, { enterpriseId: move.fromEnterpriseId, quantity: split.rest });
  return withCommitment(withMovedPart(lowered, move), move.enterpriseId, split.moved);
}

/** A member that is billed at once pays nothing ahead. */
export const isBilledAlready = ({ memberCosts }: Purchase): boolean => !memberCosts.isEmpty();

/** Shows the confirming person what the right member gets and pays. It is empty if the move is outdated. */
export function moveEffects(move: Move, purchase: Purchase): Values {
  const { enterpriseId, fromEnterpriseId } = move;
  const ordered = findOrder(purchase, fromEnterpriseId)?.quantity.value;
  if (ordered === undefined) return { quantity: purchase.demands.get(fromEnterpriseId)?.quantity };
  const isOutdated =
    findOrder(purchase, enterpriseId) !== undefined || new Decimal(ordered).lt(move.quantity?.value ?? 0);
  const split = isOutdated || purchase.sharing ? undefined : splitOrder(purchase, move);
  if (!split) return {};
  const after = withFollowingOrder(withMovedOrder(purchase, move));
  const prepayment = isBilledAlready(purchase) ? 0 : calculatePurchasePrepayment(purchase, split.moved);
  return {
    ...describeCommitment(after, enterpriseId),
    ...(prepayment > 0 && { mostPaidAhead: money(prepayment, purchase.currency) }),
    ...(after.accepted && describeSharing(after, enterpriseId)),
  };
}
