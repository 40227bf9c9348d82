// Calculates the order again after a member's quantity is corrected, and describes the effects for the person who
// confirms the correction.
import { Map as ImmutableMap } from 'immutable';
import { Decimal, quantityFromDecimal, sumDecimalsBy, type EnterpriseId, type Quantity } from '@jointly/kernel';
import { withSupplierTax } from './estimate';
import type { Values } from '../../../framework/changes';
import { getOrThrow } from '../../../framework/get-or-throw';
import { amountRoundedDown } from '../../../framework/price';
import { findOrder, isTakenOut, withCorrectedOrder, withQuantity } from '../state/evolve/commitment';
import { withCostsToShareAgain } from '../state/evolve/hand-out';
import type { Purchase } from '../state/purchase';
import { allocateInvoices, invoicesToShareAgain } from './allocation';
import { toMoney } from './bounds';
import { awardedOffer, committedPool } from './pool';
import { estimatedUnitPrice, landedTotal, sortedById, toPool } from './pricing';
import {
  shareContractedCosts,
  calculateMemberQuantities,
  calculateSurplusGoods,
  totalAccepted,
  calculateFreeParts,
} from './sharing';
import { countPayable } from './free-goods';

export interface CorrectedQuantity {
  readonly enterpriseId: EnterpriseId;
  readonly quantity: Quantity;
}

/** The ordered goods that have arrived and were not rejected. They can't be taken out of the order any more. */
function keptQuantity({ deliveries, confirmation }: Purchase): Decimal {
  return Decimal.min(sumDecimalsBy([...deliveries.values()], countPayable), confirmation?.quantity.value ?? 0);
}

/**
 * Calculates the order again from the present commitments: its quantity, price tier, total and each member's cost.
 * Returns undefined if the goods are not ordered yet.
 */
export function recalculatePurchaseOrder(purchase: Purchase) {
  const offer = awardedOffer(purchase);
  if (!offer || !purchase.confirmation) return undefined;
  const activeCommitments = new Map(purchase.commitments.filter(({ released }) => !released));
  const orderedQuantity = Decimal.max(toPool(activeCommitments).quantity, keptQuantity(purchase));
  const costOf = shareContractedCosts(purchase, activeCommitments, orderedQuantity);
  return {
    purchaseId: purchase.purchaseId,
    quantity: quantityFromDecimal(orderedQuantity, purchase.item.unit),
    unitPrice: estimatedUnitPrice(offer.tiers, orderedQuantity),
    landedCost: toMoney(landedTotal(offer, purchase, orderedQuantity), purchase),
    costs: sortedById(activeCommitments).map(([enterpriseId]) => ({ enterpriseId, minor: costOf(enterpriseId).minor })),
  };
}

/** Returns the purchase with its order recalculated from the commitments. Goods and costs are not shared again. */
export function withFollowingOrder(purchase: Purchase): Purchase {
  const order = recalculatePurchaseOrder(purchase);
  return order ? withCorrectedOrder(purchase, order) : purchase;
}

/** The cost of the order that no member pays: goods that nobody takes, and what exceeds maximum prices. */
function uncoveredCost(purchase: Purchase, { quantity, landedCost, shares }: NonNullable<Purchase['confirmation']>) {
  const aboveMaximums = sumDecimalsBy([...shares], ([member, share]) => {
    const maximum = amountRoundedDown(getOrThrow(purchase.commitments, member).maximumLandedUnitPrice, share.quantity);
    return Decimal.max(0, Decimal.sub(withSupplierTax(purchase, share).minor, maximum));
  });
  const untaken = Decimal.sub(
    landedCost.minor,
    sumDecimalsBy([...shares.values()], ({ cost }) => cost.minor),
  );
  return toMoney(
    aboveMaximums.plus(withSupplierTax(purchase, { quantity, cost: toMoney(untaken, purchase) }).minor),
    purchase,
  );
}

/**
 * Describes a member's quantity, price and cost. The total of the order is left out, since the member can see the
 * proposal and must not learn what others take.
 */
export function describeCommitment(purchase: Purchase, member: EnterpriseId): Values {
  const { commitments, confirmation } = purchase;
  const offer = awardedOffer(purchase);
  const quantity = commitments.get(member)?.quantity;
  if (!offer || !confirmation) return { quantity: quantity ?? quantityFromDecimal(new Decimal(0), purchase.item.unit) };
  const share = confirmation.shares.get(member);
  return {
    quantity,
    unitPrice: estimatedUnitPrice(offer.tiers, new Decimal(confirmation.quantity.value)),
    cost: share && withSupplierTax(purchase, share),
    uncoveredCost: uncoveredCost(purchase, confirmation),
  };
}

/**
 * Describes the goods that nobody takes, and how the member's bill changes without tax. The caller must ensure that the
 * delivery is complete.
 */
export function describeSharing(purchase: Purchase, member: EnterpriseId): Values {
  const total = totalAccepted(purchase);
  const goods = {
    accepted: ImmutableMap(calculateMemberQuantities(purchase, total)),
    free: calculateFreeParts(purchase, total),
    surplus: calculateSurplusGoods(purchase, total),
  };
  const purchaseWithNewQuantities = { ...withCostsToShareAgain(purchase), ...goods };
  const invoiceIds = invoicesToShareAgain(purchaseWithNewQuantities);
  if (invoiceIds.length === 0) return { surplus: goods.surplus };
  const { members, borneByAssociation } = allocateInvoices(purchaseWithNewQuantities, invoiceIds);
  const difference = members.find(({ enterpriseId }) => enterpriseId === member)?.amount;
  return { surplus: goods.surplus, difference, borneByAssociation };
}

/**
 * Returns what the person who confirms a correction is shown. It is empty if the correction can't be carried out at
 * present. `sharing` is set while members' events of an earlier decision are still being recorded.
 */
export function correctionEffects(correction: CorrectedQuantity, purchase: Purchase): Values {
  const { enterpriseId: member } = correction;
  const isCorrectable = findOrder(purchase, member) !== undefined || isTakenOut(purchase, member);
  if (!isCorrectable || purchase.sharing) return {};
  const withNewQuantity = withQuantity(purchase, correction);
  if (committedPool(withNewQuantity).members === 0) return {};
  const withNewOrder = withFollowingOrder(withNewQuantity);
  return {
    ...describeCommitment(withNewOrder, member),
    ...(withNewOrder.accepted && describeSharing(withNewOrder, member)),
  };
}
