// A baseline says what members would pay alone, so that their savings can be measured. These functions look up one
// member's price in each verified baseline.
import { quantityToDecimal, type EnterpriseId, type Quantity } from '@jointly/kernel';
import { baselineClass, type BaselineBasis } from '../../../joint-action/baseline';
import type { UnitPrice } from '../../../framework/price';
import { getOrThrow } from '../../../framework/get-or-throw';
import { unitPriceAt } from '../../../parts/tiers';
import type { FrozenBaseline } from '../events/schemas';
import type { Baseline, Purchase } from './purchase';

/** Whether the basis has a price for each member instead of one price list. */
export const isMemberBasis = (basis: BaselineBasis): boolean => basis === 'LAST_PAID' || basis === 'WEIGHTED_AVG';

/**
 * What the member would pay alone for this quantity, by every verified baseline that has a price for it. The event of
 * the member's commitment keeps these prices. Nothing reads `atDemand`, the price for the quantity demanded, but the
 * schema of the stored event requires it.
 */
export function frozenBaselines(purchase: Purchase, enterprise: EnterpriseId, quantity: Quantity): FrozenBaseline[] {
  const demandedQuantity = purchase.demands.get(enterprise)?.quantity ?? quantity;
  return [...purchase.baselines].flatMap(([baselineId, baseline]) => {
    const unitPrice = baseline.status === 'VERIFIED' ? priceAlone(baseline, enterprise, quantity) : undefined;
    if (!unitPrice) return [];
    return [{ baselineId, unitPrice, atDemand: priceAlone(baseline, enterprise, demandedQuantity) ?? unitPrice }];
  });
}

/**
 * Returns the price that the member would pay alone for this quantity. Among several verified baselines, the first of
 * the class HARD is preferred. That is a market price or a price that the member has paid, which members recognise.
 */
export function knownPriceAlone(purchase: Purchase, enterprise: EnterpriseId, quantity: Quantity) {
  const baselines = frozenBaselines(purchase, enterprise, quantity);
  const isHard = ({ baselineId }: FrozenBaseline): boolean =>
    baselineClass[getOrThrow(purchase.baselines, baselineId).basis] === 'HARD';
  return (baselines.find(isHard) ?? baselines[0])?.unitPrice;
}

const priceAlone = (baseline: Baseline, enterprise: EnterpriseId, quantity: Quantity): UnitPrice | undefined =>
  isMemberBasis(baseline.basis)
    ? baseline.memberPrices.find(({ enterpriseId }) => enterpriseId === enterprise)?.unitPrice
    : unitPriceAt(baseline.schedule, quantityToDecimal(quantity));
