// A shared asset can have several fundings. Some pay for its purchase, and others for its upkeep, such as a repair.
// No event says which is which, so this file infers it from dates and amounts. The answer decides whether a funding
// can be cancelled while the asset is shared, and how much of a loss its givers bear. Amounts are in minor units.
import { sumBy } from 'es-toolkit';
import { isFundingForUpkeep } from '@jointly/indicators';
import type { Instant, Money } from '@jointly/kernel';
import { totalRaised } from './rules';
import type { Funding, FundingHistory } from './state';

interface Cost {
  readonly amount: Money;
  readonly dueAt?: Instant;
  readonly awaitsApproval?: true;
  readonly voided?: true;
}

/** What a funding needs to know of a shared asset. Its status is ABSENT if something else is funded. */
export type FundedAsset = {
  readonly status: string;
  readonly acquisition?: {
    readonly price: Money;
    readonly granted?: Money;
    readonly itemId?: string;
    readonly isAlreadyOwned?: boolean;
  };
  readonly commissionedAt?: Instant;
  readonly costs?: { values(): Iterable<Cost> };
};

/** No funding has to pay for an asset that was already owned. */
const fullPrice = ({ acquisition }: FundedAsset): number =>
  acquisition?.isAlreadyOwned ? 0 : (acquisition?.price.minor ?? 0) + (acquisition?.granted?.minor ?? 0);

/** Lists the joint action's other fundings that reached their target. */
const otherFundings = ({ fundings }: FundingHistory, funding: Funding): Funding[] =>
  [...fundings.values()].filter((candidate) => candidate !== funding && candidate.isRaised);

export function isForUpkeep(fund: FundingHistory, funding: Funding, asset: FundedAsset): boolean {
  // A cancelled funding returned all its money except `lost`, so only that amount can have paid for the asset.
  const paidByOthers = sumBy(
    otherFundings(fund, funding),
    (otherFunding) => otherFunding.lost?.minor ?? totalRaised(otherFunding),
  );
  const unfundedPrice = fullPrice(asset) - paidByOthers;
  return isFundingForUpkeep({ ...funding, raised: totalRaised(funding) }, asset.commissionedAt, unfundedPrice);
}

/** Whether a funding paid for the asset. It did unless it is for upkeep, or the other fundings cover the price. */
export function paidForAsset(fund: FundingHistory, funding: Funding, asset: FundedAsset): boolean {
  const fundingsWithMoney = otherFundings(fund, funding).filter(({ outcome }) => outcome === 'REACHED');
  return !isForUpkeep(fund, funding, asset) && sumBy(fundingsWithMoney, totalRaised) < fullPrice(asset);
}

/**
 * Calculates the grants that went into a retired asset, and that no other funding has counted as lost. Their wear is not
 * among the asset's costs, but the money is gone. An asset is in the books only if its price has an `itemId`.
 */
export function calculateWornGrants(fund: FundingHistory, funding: Funding, asset: FundedAsset): number {
  const { status, acquisition } = asset;
  if (status !== 'RETIRED' || acquisition?.itemId === undefined) return 0;
  if (!funding.isRaised || isForUpkeep(fund, funding, asset)) return 0;
  const countedByOthers = sumBy(otherFundings(fund, funding), ({ wornGrants }) => wornGrants?.minor ?? 0);
  const ownGrants = sumBy([...funding.grants.values()], ({ amount }) => amount.minor);
  return Math.min(ownGrants, (acquisition.granted?.minor ?? 0) - countedByOthers);
}

/** The most that a funding for upkeep can have paid for: the costs that were not yet due when it was opened. */
export function upkeepSince({ openedAt }: Funding, { costs }: FundedAsset): number {
  const validCosts = [...(costs?.values() ?? [])].filter(({ awaitsApproval, voided }) => !awaitsApproval && !voided);
  const laterCosts = validCosts.filter(({ dueAt }) => dueAt !== undefined && dueAt >= openedAt);
  return sumBy(laterCosts, ({ amount }) => amount.minor);
}
