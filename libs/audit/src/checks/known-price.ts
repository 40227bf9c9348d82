// A comparison that is stated with a known price is not fixed before the offer. These checks replace that order.
import { judgeBasis, type BulkPurchaseEvent, type Purchase } from '@jointly/domain';
import type { Invariant } from './check';

export const provesKnownPriceSaving: Invariant<BulkPurchaseEvent, Purchase> = (event, purchase) => {
  if (event.type === 'BaselineVerified' && purchase.knownPrice) {
    const { actor } = event.metadata;
    return purchase.baselines.get(event.data.baselineId)?.declaredBy === actor ? [`${actor} also declared it`] : [];
  }
  if (event.type !== 'BaselineDeclared') return [];
  const { basis, evidence: comparisonEvidence, quotedAt: comparedAt, isWithOffer } = event.data;
  if (!purchase.knownPrice) return isWithOffer ? ['the purchase has no known price'] : [];
  const provenBasis = judgeBasis(purchase, { comparisonEvidence, comparedAt }, event.occurredAt);
  return [provenBasis, 'BENCHMARK', 'BUDGET'].includes(basis) ? [] : ['its paper does not prove the price alone'];
};
