// What changes if a member without an order takes goods that are left over.
import { Decimal, type EnterpriseId, type Quantity } from '@jointly/kernel';
import type { Values } from '../../../framework/changes';
import type { UnitPrice } from '../../../framework/price';
import { frozenBaselines } from '../state/baseline';
import { findOrder, withCommitment, withRoomFor } from '../state/evolve/commitment';
import type { Commitment, Purchase } from '../state/purchase';
import { describeCommitment, describeSharing, withFollowingOrder } from './corrected-order';
import { estimatedCost } from './estimate';
import { awardedOffer } from './pool';
import { totalAccepted } from './sharing';
import { sumReturned } from '../state/returns';
import { totalFree } from './free-goods';
import { associationBook } from '../../../framework/streams';

export interface Leftover {
  readonly enterpriseId: EnterpriseId;
  readonly quantity: Quantity;
  readonly maximumLandedUnitPrice: UnitPrice;
}

/** The accepted goods that no member has ordered or taken. Giving away more would cut the others' parts. */
export function countUnordered(purchase: Purchase): Decimal {
  const unorderedQuantity = totalAccepted(purchase).minus(totalFree(purchase)).minus(purchase.committedQuantity.value);
  const returned = sumReturned(purchase.invoices.filter(({ voided }) => !voided).values()).get(associationBook, 0);
  return Decimal.max(0, Decimal.min(unorderedQuantity, Decimal.sub(purchase.surplus?.value ?? 0, returned)));
}

export const buildLeftoverCommitment = (
  purchase: Purchase,
  { enterpriseId, quantity, maximumLandedUnitPrice }: Leftover,
) => ({
  quantity,
  maximumLandedUnitPrice,
  estimatedCost: estimatedCost(purchase, enterpriseId, quantity),
  baselines: frozenBaselines(purchase, enterpriseId, quantity),
});

/** The purchase with the member's new commitment, before the order follows it. */
export function withLeftoverGiven(purchase: Purchase, leftover: Leftover): Purchase {
  // No event has made this commitment yet, so `madeBy` is empty.
  const commitment: Commitment = { ...buildLeftoverCommitment(purchase, leftover), madeBy: '' as Commitment['madeBy'] };
  return withCommitment(withRoomFor(purchase, leftover.enterpriseId), leftover.enterpriseId, commitment);
}

/**
 * Returns what the confirming person is shown: what the member pays, and what stays with the association. It is empty
 * if the goods can't be given at present.
 */
export function leftoverEffects(leftover: Leftover, purchase: Purchase): Values {
  const { enterpriseId, quantity } = leftover;
  const isOutdated = findOrder(purchase, enterpriseId) !== undefined || countUnordered(purchase).lt(quantity.value);
  const isDeliveryComplete = purchase.accepted !== undefined;
  const isEarlierDecisionUnfinished = purchase.sharing !== undefined;
  if (isOutdated || !isDeliveryComplete || isEarlierDecisionUnfinished || !awardedOffer(purchase)) return {};
  const purchaseAfter = withFollowingOrder(withLeftoverGiven(purchase, leftover));
  return { ...describeCommitment(purchaseAfter, enterpriseId), ...describeSharing(purchaseAfter, enterpriseId) };
}
