// Calculates what members have earned from a joint sale that is not finally settled, for their results. The buyer has
// accepted or rejected ("judged") all goods, and some proceeds were shared. But it has paid only a part, or owes
// something again after a correction.
//
// Example: the buyer was billed 1,000, and the 600 that it has paid were shared. `price` is 1,000, and `shared` 600.
// `listShares` calculates each member's share as it would be now. `creditedTo` returns what was recorded: the member's
// last `share`, and its advances and proceeds so far (`inAll`).
import { sumBy } from 'es-toolkit';
import { gatePrice, ifSet, noProceeds, sumAmounts, type AmountAlone, type SaleProceeds } from '@jointly/kernel';
import { findEvenCredit } from './held-back';
import { taxOfLot } from './invoice';
import { isJudged, isPaidAsBilled } from './phase';
import { isGainProven } from './proof';
import { correctLastSharing, listShares, type Share } from './sharing';
import { creditedTo, type Sale } from './state';

/** Whether the sale is in that state. It is not while a correction of the traders' prices (`gateCorrection`) waits. */
export function hasInterimProceeds(sale: Sale): boolean {
  const { shared, credits, gateCorrection } = sale;
  const wasShared = shared !== undefined || credits.some(({ share }) => share !== undefined);
  if (!wasShared || gateCorrection || !isJudged(sale)) return false;
  const wasFinal = shared?.isFinal ?? credits.some(({ share }) => share?.isFinal === true);
  return !wasFinal || !isPaidAsBilled(sale);
}

/** Sums the costs without a supplier, which are the association's commission. */
export const sumCommission = ({ costs }: Sale): number =>
  sumAmounts([...costs.values()].filter(({ supplierId }) => supplierId === undefined));

/** What a trader at the farm gate would have paid the member, if that is known. It is HARD if it is proven. */
export function listGateBaselines(
  { alone, quantity }: Pick<Share, 'alone' | 'quantity'>,
  isHard = true,
): AmountAlone[] {
  const hasGatePrice = alone.minor > 0 || quantity.value === '0';
  return hasGatePrice ? [{ basis: gatePrice, class: isHard ? 'HARD' : 'SOFT', minor: alone.minor }] : [];
}

/**
 * A member's proceeds before costs, as far as they were credited to it or held back for it. It keeps its last share if
 * a bill is open again. Money that came after the last sharing does not count yet.
 */
function findSharedProceeds(sale: Sale, { enterpriseId, proceeds, costs }: Share): number {
  const { share } = creditedTo(sale, enterpriseId);
  const credit = findEvenCredit(sale, enterpriseId);
  return Math.min(credit + costs.minor, Math.max(proceeds.minor, share?.proceeds.minor ?? 0));
}

function describeSellers(sale: Sale, shares: readonly Share[], findProceeds: (share: Share) => number) {
  const isProven = isGainProven(sale);
  const sellers = shares.map((share) => ({
    enterprise: share.enterpriseId,
    earned: findProceeds(share) - share.costs.minor,
    baselines: listGateBaselines(share, isProven),
  }));
  return { shared: sumBy(shares, findProceeds), sellers };
}

/**
 * Describes what members would have earned if the latest sharing had known the corrected deliveries. Say that 600 were
 * shared, and a third of the goods then turn out to be another member's. That member has earned 200, although they are
 * still on the wrong member's account. Returns undefined if no recorded share would differ.
 */
function describeCorrectedSellers(sale: Sale, shares: readonly Share[]): SaleProceeds['corrected'] {
  const rightParts = correctLastSharing(sale);
  if (!rightParts) return undefined;
  return describeSellers(sale, shares, ({ enterpriseId, proceeds, costs }) => {
    // Money that came after the sharing counts as far as the member has got it as an advance.
    const advanced = Math.min(creditedTo(sale, enterpriseId).advances.minor + costs.minor, proceeds.minor);
    return Math.max(rightParts.get(enterpriseId)?.toNumber() ?? 0, advanced);
  });
}

/** @param isBeingShared whether the events that credit the members are about to follow */
export function describeInterimProceeds(sale: Sale, isBeingShared: boolean): SaleProceeds {
  if (!hasInterimProceeds(sale)) return noProceeds;
  const lots = [...sale.lots.values()];
  const shares = listShares(sale);
  const findProceeds = (share: Share) => (isBeingShared ? share.proceeds.minor : findSharedProceeds(sale, share));
  return {
    price: sumBy(lots, ({ result }) => result?.amount.minor ?? 0),
    tax: sumBy(lots, (lot) => taxOfLot(lot)),
    commission: sumCommission(sale),
    ...describeSellers(sale, shares, findProceeds),
    ...(!isBeingShared && ifSet({ corrected: describeCorrectedSellers(sale, shares) })),
  };
}
