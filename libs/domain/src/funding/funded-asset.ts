// Tells money that paid for an asset from money that was raised for its upkeep, such as a repair.
import { sumBy } from 'es-toolkit';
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
  readonly acquisition?: { readonly price: Money; readonly granted?: Money };
  readonly commissionedAt?: Instant;
  readonly costs?: { values(): Iterable<Cost> };
};

const fullPrice = ({ acquisition }: FundedAsset): number =>
  (acquisition?.price.minor ?? 0) + (acquisition?.granted?.minor ?? 0);

const otherFundings = ({ fundings }: FundingHistory, funding: Funding): Funding[] =>
  [...fundings.values()].filter((candidate) => candidate !== funding && candidate.isRaised);

/** A funding that was opened for an asset in service is for its upkeep, unless it completed the money for its price. */
export function isForUpkeep(fund: FundingHistory, funding: Funding, asset: FundedAsset): boolean {
  if (!asset.commissionedAt || funding.openedAt < asset.commissionedAt) return false;
  // Of a funding that was called off, only what its givers bore can have paid for the asset.
  const paidByOthers = sumBy(
    otherFundings(fund, funding),
    (otherFunding) => otherFunding.lost?.minor ?? totalRaised(otherFunding),
  );
  const unfunded = fullPrice(asset) - paidByOthers;
  return unfunded <= 0 || totalRaised(funding) < unfunded;
}

/** A funding paid for the asset unless it is for upkeep, or the other fundings cover the price. */
export function paidForAsset(fund: FundingHistory, funding: Funding, asset: FundedAsset): boolean {
  const holding = otherFundings(fund, funding).filter(({ outcome }) => outcome === 'REACHED');
  return !isForUpkeep(fund, funding, asset) && sumBy(holding, totalRaised) < fullPrice(asset);
}

/** The most that a funding for upkeep can have paid for: the costs that were not yet due when it was opened. */
export function upkeepSince({ openedAt }: Funding, { costs }: FundedAsset): number {
  const validCosts = [...(costs?.values() ?? [])].filter(({ awaitsApproval, voided }) => !awaitsApproval && !voided);
  const laterCosts = validCosts.filter(({ dueAt }) => dueAt !== undefined && dueAt >= openedAt);
  return sumBy(laterCosts, ({ amount }) => amount.minor);
}
