// Calculates what members have earned from a joint sale that is not finally settled, for their results. The buyer has
// accepted or rejected ("judged") all goods, and some proceeds were shared. But it has paid only a part, or owes
// something again after a correction.
//
// Example: the buyer was billed 1,000, and the 600 that it has paid were shared. `price` is 1,000, and `shared` 600.
// `listShares` calculates each member's share as it would be now. `creditedTo` returns what was recorded: the member's
// last `share`, and its advances and proceeds so far (`inAll`).
import { sumBy } from 'es-toolkit';
import { gatePrice, noProceeds, sumAmounts, type AmountAlone, type SaleProceeds } from '@jointly/kernel';
import { taxOfLot } from './invoice';
import { isJudged, isPaidAsBilled } from './phase';
import { isGainProven } from './proof';
import { listShares } from './sharing';
import { creditedTo, type Sale } from './state';

type Share = ReturnType<typeof listShares>[number];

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
 * A member's proceeds before costs, as far as they were credited to it. It keeps its last share if a bill is open
 * again. Money that came after the last sharing does not count yet.
 */
function findSharedProceeds(sale: Sale, { enterpriseId, proceeds, costs }: Share): number {
  const { inAll, share } = creditedTo(sale, enterpriseId);
  return Math.min(inAll.minor + costs.minor, Math.max(proceeds.minor, share?.proceeds.minor ?? 0));
}

/** @param isBeingShared whether the events that credit the members are about to follow */
export function describeInterimProceeds(sale: Sale, isBeingShared: boolean): SaleProceeds {
  if (!hasInterimProceeds(sale)) return noProceeds;
  const lots = [...sale.lots.values()];
  const shares = listShares(sale);
  const isProven = isGainProven(sale);
  const findProceeds = (share: Share) => (isBeingShared ? share.proceeds.minor : findSharedProceeds(sale, share));
  return {
    price: sumBy(lots, ({ result }) => result?.amount.minor ?? 0),
    tax: sumBy(lots, (lot) => taxOfLot(lot)),
    shared: sumBy(shares, findProceeds),
    commission: sumCommission(sale),
    sellers: shares.map((share) => ({
      enterprise: share.enterpriseId,
      earned: findProceeds(share) - share.costs.minor,
      baselines: listGateBaselines(share, isProven),
    })),
  };
}
