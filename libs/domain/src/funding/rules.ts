// Calculates what each giver has to pay, gets back, or bears of a loss.
import { sumBy } from 'es-toolkit';
import { addMoney, allocate, Decimal, money, sumMoney, sumMinor, type EnterpriseId, type Money } from '@jointly/kernel';
import type { FundingHistory, Funding, FundingState, Grant } from './state';
import { updateOrThrow } from '../framework/get-or-throw';

/** The most pledges and the most grants of a funding, since all of them are recorded in one append. */
export const maxContributions = 300;

export const currentFunding = ({ fundings }: FundingHistory): Funding => fundings.last()!;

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

export const isReached = (funding: Funding): boolean =>
  addMoney(totalPledged(funding), totalGranted(funding)).minor >= funding.target.minor;

type Given<Id extends string> = Iterable<readonly [Id, Money | undefined]>;

/**
 * Shares an amount in proportion to what each party gives, and never more than it gives. Parties without a share are
 * left out.
 */
function shareInProportion<Id extends string>(
  { fundingId, target }: Funding,
  minor: number,
  given: Given<Id>,
): Map<Id, Money> {
  const weights = [...given].map(([id, amount]) => ({ id, minor: amount?.minor ?? 0 }));
  const total = Math.min(minor, sumMinor(weights));
  if (total <= 0) return new Map();
  const shares = weights.map((weight) => ({ id: weight.id, weight: new Decimal(weight.minor) }));
  // The last argument decides which of several equal claims gets a leftover cent.
  const parts = allocate(money(total, target.currency), shares, { action: fundingId, line: 'contributions' });
  return new Map([...parts].flatMap(([id, part]) => (part.minor > 0 ? [[id as Id, part]] : [])));
}

/**
 * The amount that each member would have to pay if the target is reached. Together they are at most the target minus
 * its grants.
 */
export const amountsToCall = (funding: Funding): ReadonlyMap<EnterpriseId, Money> =>
  isReached(funding)
    ? shareInProportion(
        funding,
        funding.target.minor - totalGranted(funding).minor,
        funding.contributions.map((contribution) => contribution.pledged),
      )
    : new Map<EnterpriseId, Money>();

/** Open fundings, and those that reached their target, even if what was left of the money was returned since. */
export const openOrRaisedFundings = (state: FundingState): readonly Funding[] =>
  state.status === 'ABSENT' ? [] : [...state.fundings.values()].filter(({ isRaised, outcome }) => isRaised || !outcome);

/**
 * How a loss is shared, by the ids of pledges and grants. Those who get their money back last bear it first. If the
 * loss exceeds all contributions, the owner of the book bears the rest. Contributions to a funding that missed its
 * target bear nothing.
 * @param isSpent whether the money was spent for its purpose. Only then do grants that are returned first bear a part.
 */
export function shareLoss(all: readonly Funding[], lost: Money, { isSpent = false } = {}): ReadonlyMap<string, Money> {
  const fundings = all.filter(({ isRaised }) => isRaised);
  const [first] = fundings;
  if (!first) return new Map();
  // NEVER, ALIKE and FIRST say when a grant is repaid: not at all, together with members, or before them.
  const grantsRepaid = (when: Grant['goesBack']) =>
    fundings.flatMap(({ grants }) =>
      [...grants].flatMap(([id, { goesBack, amount }]) => (goesBack === when ? [[id, amount] as const] : [])),
    );
  // A member bears at most what it was asked to pay (`called`), whatever it pledged.
  const members = fundings.flatMap(({ contributions }) =>
    [...contributions.values()].map(({ pledgeId, called }) => [pledgeId, called] as const),
  );
  const ranks = [grantsRepaid('NEVER'), [...grantsRepaid('ALIKE'), ...members], isSpent ? grantsRepaid('FIRST') : []];
  const parts = new Map<string, Money>();
  let rest = lost.minor;
  for (const givers of ranks)
    // The givers of all fundings share the loss. The first funding only gives the currency, and an id for leftover cents.
    for (const [id, part] of shareInProportion(first, rest, givers)) {
      parts.set(id, part);
      rest -= part.minor;
    }
  return parts;
}

export type OfFunding = ReturnType<typeof fundingIds>;

/** Accounts and facts name a funding as a part of its joint action. */
export const partOfAction = ({ action, fundingId: part }: OfFunding) => ({ ...action, part });

export const fundingIds = ({ action }: FundingHistory, { fundingId }: Funding) => ({ action, fundingId });

/** The losses that the givers of cancelled fundings already cover, in minor units, without the funding `except`. */
export function lossesAlreadyCovered(state: FundingState, except?: string): number {
  if (state.status === 'ABSENT') return 0;
  return sumBy([...state.fundings.values()], ({ lost, fundingId }) => (fundingId === except ? 0 : (lost?.minor ?? 0)));
}

/**
 * What each member has to pay after a pledge or a grant was corrected. If the target is no longer reached, nobody owes
 * more than was called, and what is missing can be raised again. A pledge that was added after the call is then owed in full.
 */
export const amountsAfterCorrection = (funding: Funding): ReadonlyMap<EnterpriseId, Money> =>
  isReached(funding)
    ? amountsToCall(funding)
    : new Map(
        funding.contributions.map(({ pledged, called, isLate }) =>
          isLate ? pledged : money(Math.min(pledged.minor, called?.minor ?? 0), pledged.currency),
        ),
      );

export const withGranted = (funding: Funding, grantId: string, change: Partial<Grant>): Funding => ({
  ...funding,
  grants: updateOrThrow(funding.grants, grantId, change),
});
