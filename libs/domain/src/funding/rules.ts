// Calculates what each giver (a member or a grantor) has to pay, gets back, or bears of a loss.
//
// Example: the target is 1,000, a grant gives 400, and two members pledge 600 and 300. The missing 600 are "called" in
// proportion to the pledges, so the members pay 400 and 200.
//
// A funding has an `outcome` once it has closed, and `isRaised` if it ever reached its target.
import { sumBy } from 'es-toolkit';
import {
  addMoney,
  allocate,
  Decimal,
  money,
  orThrow,
  sumMinor,
  sumMoney,
  type EnterpriseId,
  type Money,
} from '@jointly/kernel';
import type { FundingHistory, Funding, FundingState, Grant } from './state';
import { updateOrThrow } from '../framework/get-or-throw';

/** A funding can have this many pledges, and as many grants. Closing it writes all their events in one append. */
export const maxContributions = 300;

export const currentFunding = ({ fundings }: FundingHistory): Funding => orThrow(fundings.last(), 'the latest funding');

export const totalPledged = ({ contributions, target }: Funding): Money =>
  sumMoney(
    [...contributions.values()].map(({ pledged }) => pledged),
    target.currency,
  );

export const totalGranted = ({ grants, target }: Funding): Money =>
  sumMoney(
    [...grants.values()].map(({ amount }) => amount),
    target.currency,
  );

/** What members were asked to pay, in minor units. */
export const totalCalled = ({ contributions }: Funding): number =>
  sumBy([...contributions.values()], ({ called }) => called?.minor ?? 0);

export const totalRaised = (funding: Funding): number => totalCalled(funding) + totalGranted(funding).minor;

/** The fundings that have reached their target, even if their money has gone back since. */
export const listRaisedFundings = (state: FundingState): Funding[] =>
  openOrRaisedFundings(state).filter(({ isRaised }) => isRaised);

export const isEverRaised = (state: FundingState): boolean => listRaisedFundings(state).length > 0;

const lacksMembers = ({ outcome, contributions, minimumMembers = 0 }: Funding): boolean =>
  !outcome && contributions.size < minimumMembers;

export const isReached = (funding: Funding): boolean =>
  !lacksMembers(funding) && addMoney(totalPledged(funding), totalGranted(funding)).minor >= funding.target.minor;

type AmountsByGiver<Id extends string> = Iterable<readonly [Id, Money | undefined]>;

/**
 * Shares an amount in proportion to what each party gives, and never more than it gives. Parties without a share are
 * left out.
 */
function shareInProportion<Id extends string>(
  { fundingId, target }: Funding,
  minor: number,
  amountsByGiver: AmountsByGiver<Id>,
): Map<Id, Money> {
  const weights = [...amountsByGiver].map(([id, amount]) => ({ id, minor: amount?.minor ?? 0 }));
  const total = Math.min(minor, sumMinor(weights));
  if (total <= 0) return new Map();
  const shares = weights.map((weight) => ({ id: weight.id, weight: new Decimal(weight.minor) }));
  // The last argument decides which of several equal claims gets a leftover cent.
  const parts = allocate(money(total, target.currency), shares, { action: fundingId, line: 'contributions' });
  const positiveParts = new Map<Id, Money>();
  for (const [id, part] of parts) if (part.minor > 0) positiveParts.set(id as Id, part);
  return positiveParts;
}

/**
 * The amount that each member would have to pay if the target is reached. Together they are at most the target minus
 * its grants.
 */
export function calculateAmountsToCall(funding: Funding): ReadonlyMap<EnterpriseId, Money> {
  if (!isReached(funding)) return new Map();
  const neededFromMembers = funding.target.minor - totalGranted(funding).minor;
  const pledges = funding.contributions.map((contribution) => contribution.pledged);
  return shareInProportion(funding, neededFromMembers, pledges);
}

/** Open fundings, and those that reached their target, even if what was left of the money was returned since. */
export const openOrRaisedFundings = (state: FundingState): readonly Funding[] =>
  state.status === 'ABSENT' ? [] : [...state.fundings.values()].filter(({ isRaised, outcome }) => isRaised || !outcome);

/**
 * The `key` decides who bears an odd cent. It names the member, so that entering a pledge again moves no cent. Fundings
 * of earlier releases lack `roundsAlike`, and go by the pledge's id.
 */
const listCalledPledges = ({ fundingId, contributions, roundsAlike }: Funding) =>
  [...contributions].map(([member, { pledgeId, called }]) => ({
    key: roundsAlike ? `${fundingId}/${member}` : pledgeId,
    pledgeId,
    called,
  }));

/**
 * Calculates each giver's part of a loss, by the ids of pledges and grants. The givers who are repaid last bear the
 * loss first. If the loss exceeds all contributions, the owner of the book bears the rest. Contributions to a funding
 * that missed its target bear nothing.
 * @param isSpent whether the money was spent for its purpose. Only then do grants that are returned first bear a part.
 */
export function shareLoss(
  allFundings: readonly Funding[],
  lost: Money,
  { isSpent = false } = {},
): ReadonlyMap<string, Money> {
  const fundings = allFundings.filter(({ isRaised }) => isRaised);
  const [firstFunding] = fundings;
  if (!firstFunding) return new Map();
  // NEVER, ALIKE and FIRST say when a grant is repaid: not at all, together with members, or before them.
  const grantsRepaid = (when: Grant['goesBack']) =>
    fundings
      .flatMap(({ grants }) => [...grants])
      .filter(([, grant]) => grant.goesBack === when)
      .map(([grantId, grant]) => [grantId, grant.amount] as const);
  // A member bears at most what it was asked to pay (`called`), whatever it pledged.
  const pledges = fundings.flatMap(listCalledPledges);
  const members = pledges.map(({ key, called }) => [key, called] as const);
  const pledgeIds = new Map(pledges.map(({ key, pledgeId }) => [key, pledgeId]));
  // Each rank bears as much of the loss as it gave, before the next one bears any.
  const ranks = [grantsRepaid('NEVER'), [...grantsRepaid('ALIKE'), ...members], isSpent ? grantsRepaid('FIRST') : []];
  const parts = new Map<string, Money>();
  let remainingLoss = lost.minor;
  for (const givers of ranks)
    // The givers of all fundings share the loss. The first funding only gives the currency, and an id for leftover
    // cents.
    for (const [id, part] of shareInProportion(firstFunding, remainingLoss, givers)) {
      parts.set(pledgeIds.get(id) ?? id, part);
      remainingLoss -= part.minor;
    }
  return parts;
}

export type OfFunding = ReturnType<typeof fundingIds>;

/** Accounts and facts name a funding as a part of its joint action. */
export const partOfAction = ({ action, fundingId: part }: OfFunding) => ({ ...action, part });

export const fundingIds = ({ action }: FundingHistory, { fundingId }: Funding) => ({ action, fundingId });

/**
 * The costs that the givers of cancelled fundings already cover, in minor units, leaving out one funding. `wornGrants`
 * paid for an asset that was retired. They are a part of `lost`, but were never among the costs.
 */
export function lossesAlreadyCovered(state: FundingState, exceptFundingId?: string): number {
  if (state.status === 'ABSENT') return 0;
  return sumBy([...state.fundings.values()], ({ lost, wornGrants, fundingId }) =>
    fundingId === exceptFundingId ? 0 : (lost?.minor ?? 0) - (wornGrants?.minor ?? 0),
  );
}

/**
 * What each member has to pay after a pledge or a grant was corrected. If the target is no longer reached, nobody owes
 * more than was called, and what is missing can be raised again. A pledge that was added after the call is then owed in
 * full.
 */
export function calculateCorrectedContributions(funding: Funding): ReadonlyMap<EnterpriseId, Money> {
  if (isReached(funding)) return calculateAmountsToCall(funding);
  const amounts = funding.contributions.map(({ pledged, called, isLate }) => {
    if (isLate) return pledged;
    return money(Math.min(pledged.minor, called?.minor ?? 0), pledged.currency);
  });
  return new Map(amounts);
}

export const withChangedGrant = (funding: Funding, grantId: string, change: Partial<Grant>): Funding => ({
  ...funding,
  grants: updateOrThrow(funding.grants, grantId, change),
});
