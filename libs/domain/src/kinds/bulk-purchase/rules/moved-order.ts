// Calculates what changes when an order that was entered for the wrong member (`fromEnterpriseId`) is moved to the
// right member (`enterpriseId`), in whole or in part.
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
  const remainingQuantity = new Decimal(order.quantity.value).minus(quantity.value);
  const cost = remainingQuantity.isZero() ? order.estimatedCost : estimatedCost(purchase, enterpriseId, quantity);
  const moved: Commitment = { ...order, quantity, maximumLandedUnitPrice, estimatedCost: cost };
  return { moved, rest: quantityFromDecimal(remainingQuantity, quantity.unit) };
}

/**
 * Returns the wrong member's demand if it moves too. It always moves if there is no order. Otherwise it moves only with
 * the whole order, and only if neither member has really asked for goods itself.
 */
export function findMovedDemand(purchase: Purchase, move: Move) {
  const { demands, delegates } = purchase;
  const split = splitOrder(purchase, move);
  if (split) {
    const movesWholeOrder = split.rest.value === '0';
    const hasWrongMembersDelegateActed = delegates.has(move.fromEnterpriseId);
    const hasRightMemberAsked = demands.has(move.enterpriseId);
    if (!movesWholeOrder || hasWrongMembersDelegateActed || hasRightMemberAsked) return undefined;
  }
  return demands.get(move.fromEnterpriseId);
}

/** The purchase with the two members' new commitments, before the order follows them. */
export function withMovedOrder(purchase: Purchase, move: Move): Purchase {
  const split = splitOrder(purchase, move);
  if (!split) return purchase;
  const withLoweredOrder = withQuantity(purchase, { enterpriseId: move.fromEnterpriseId, quantity: split.rest });
  return withCommitment(withMovedPart(withLoweredOrder, move), move.enterpriseId, split.moved);
}

/** Whether billing has begun. The right member is then billed at once, and is asked for no prepayment. */
export const isBilledAlready = ({ memberCosts }: Purchase): boolean => !memberCosts.isEmpty();

/**
 * Returns what the confirming person is shown: what the right member gets and pays. It is empty if the move is
 * outdated, or while members' events of an earlier decision are still being recorded (`sharing`).
 */
export function moveEffects(move: Move, purchase: Purchase): Values {
  const { enterpriseId, fromEnterpriseId } = move;
  const orderedQuantity = findOrder(purchase, fromEnterpriseId)?.quantity.value;
  if (orderedQuantity === undefined) return { quantity: purchase.demands.get(fromEnterpriseId)?.quantity };
  const hasRightMemberOrdered = findOrder(purchase, enterpriseId) !== undefined;
  const isOutdated = hasRightMemberOrdered || new Decimal(orderedQuantity).lt(move.quantity?.value ?? 0);
  if (isOutdated || purchase.sharing) return {};
  const split = splitOrder(purchase, move);
  if (!split) return {};
  const purchaseAfter = withFollowingOrder(withMovedOrder(purchase, move));
  const prepayment = isBilledAlready(purchase) ? 0 : calculatePurchasePrepayment(purchase, split.moved);
  return {
    ...describeCommitment(purchaseAfter, enterpriseId),
    ...(prepayment > 0 && { mostPaidAhead: money(prepayment, purchase.currency) }),
    ...(purchaseAfter.accepted && describeSharing(purchaseAfter, enterpriseId)),
  };
}
