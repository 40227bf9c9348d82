// Calculates what each giver has to pay, gets back, or bears of a loss.
import {
  addMoney,
  allocate,
  days,
  Decimal,
  later,
  money,
  partId,
  subtractMoney,
  sumMoney,
  type EnterpriseId,
  type Instant,
  type Money,
  type Refusal,
} from '@jointly/kernel';
import { consentIn, isWithdrawal, rejectLapsedPapers, type PaperEvent } from '../authority/unconfirmed-commands';
import type { FundingEvent } from './events';
import { refusal } from './refusals';
import type { FundingHistory, Funding, FundingState, Grant } from './state';

/** The most pledges and the most grants of a funding, since all of them are recorded in one append. */
export const maxContributions = 300;

export const currentFunding = ({ fundings }: FundingHistory): Funding => fundings.last()!;

const sumOf = ({ target }: Funding, amounts: Iterable<Money>): Money => sumMoney([...amounts], target.currency);

export const totalPledged = (funding: Funding): Money =>
  sumOf(funding, funding.contributions.map((contribution) => contribution.pledged).values());

export const totalGranted = (funding: Funding): Money =>
  sumOf(funding, funding.grants.map(({ amount }) => amount).values());

export const isReached = (funding: Funding): boolean =>
  addMoney(totalPledged(funding), totalGranted(funding)).minor >= funding.target.minor;

type Given<Id extends string> = Iterable<readonly [Id, Money | undefined]>;

/**
 * Shares an amount in proportion to what each party gives, and never more than it gives. Parties without a share are
 * left out.
 */
function shared<Id extends string>({ fundingId, target }: Funding, minor: number, given: Given<Id>): Map<Id, Money> {
  const weights = [...given].map(([id, amount]) => ({ id, minor: amount?.minor ?? 0 }));
  const total = Math.min(
    minor,
    weights.reduce((sum, weight) => sum + weight.minor, 0),
  );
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
    ? shared(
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
 * loss exceeds all contributions, the owner of the book bears the rest. A grant that is returned first bears only money
 * that was spent for its purpose. Contributions to a funding that missed its target bear nothing.
 */
export function borneBy(all: readonly Funding[], lost: Money, isSpent = false): ReadonlyMap<string, Money> {
  const fundings = all.filter(({ isRaised }) => isRaised);
  const grantsOf = (when: Grant['goesBack']) =>
    fundings.flatMap(({ grants }) =>
      [...grants].flatMap(([id, { goesBack, amount }]) => (goesBack === when ? [[id, amount] as const] : [])),
    );
  // A member bears at most what it was asked to pay (`called`), whatever it pledged.
  const members = fundings.flatMap(({ contributions }) =>
    [...contributions.values()].map(({ pledgeId, called }) => [pledgeId, called] as const),
  );
  const parts = new Map<string, Money>();
  let left = lost.minor;
  // NEVER, ALIKE and FIRST say when a grant is repaid: not at all, together with members, or before them.
  const inOrder = [grantsOf('NEVER'), [...grantsOf('ALIKE'), ...members], isSpent ? grantsOf('FIRST') : []];
  // The givers of all fundings share the loss. `shared` takes only the currency and an id from the first funding.
  for (const givers of inOrder)
    for (const [id, part] of fundings[0] ? shared(fundings[0], left, givers) : []) {
      parts.set(id, part);
      left -= part.minor;
    }
  return parts;
}

export const fundingIds = ({ action }: FundingHistory, { fundingId }: Funding) => ({ action, fundingId });

/** Sorted by id, so that the order reveals nothing about the contributions. */
const sortedContributions = ({ contributions }: Funding) => [
  ...contributions.sortBy((_contribution, enterprise) => enterprise),
];

/**
 * Closes the latest funding. If it reached the target, each member owes its part; otherwise nobody owes anything. A
 * pledge from a signed paper lapses if nobody has confirmed it. A withdrawal counts unless somebody has rejected it, so
 * that no member owes what it took back in time.
 */
export function closingEvents(
  history: FundingHistory,
  by: 'COORDINATOR' | 'DEADLINE',
  at: Instant,
): (FundingEvent | PaperEvent)[] {
  const withdrawals = [...history.words.filter(isWithdrawal).values()];
  const funding = withoutContributions(currentFunding(history), withdrawals);
  const reached = isReached(funding);
  const dueAt = later(at, days(funding.paymentDueDays));
  const parts = amountsToCall(funding);
  const called = sortedContributions(funding).flatMap(([enterpriseId, { pledgeId }]): FundingEvent[] => {
    const amount = parts.get(enterpriseId);
    const chargeId = partId('charge', pledgeId, enterpriseId);
    const data = { ...fundingIds(history, funding), pledgeId, enterpriseId, chargeId, dueAt };
    return amount ? [{ type: 'ContributionCalled', data: { ...data, amount } }] : [];
  });
  const data = {
    ...fundingIds(history, funding),
    by,
    reached,
    pledged: totalPledged(funding),
    granted: totalGranted(funding),
  };
  const failed = { returnId: funding.fundingId, dueAt };
  return [
    ...withdrawals.map(({ enterpriseId, ...record }): FundingEvent => {
      const withdrawn = { ...fundingIds(history, funding), enterpriseId, consent: consentIn(record) };
      return { type: 'PledgeWithdrawn', data: withdrawn };
    }),
    { type: 'FundingClosed', data },
    ...(reached ? called : returnEvents(history, funding, failed)),
    ...rejectLapsedPapers({ words: history.words.filterNot(isWithdrawal) }),
  ];
}

const withoutContributions = (funding: Funding, of: readonly { readonly enterpriseId: EnterpriseId }[]): Funding => ({
  ...funding,
  contributions: funding.contributions.deleteAll(of.map(({ enterpriseId }) => enterpriseId)),
});

interface Return {
  /** What each giver bears, by the ids of pledges and grants; absent if nobody bears anything. */
  readonly borne?: ReadonlyMap<string, Money>;
  /** The ids of the new items on accounts are derived from it, so each command has its own. */
  readonly returnId: string;
  readonly dueAt: Instant;
}

/** The change of what each party owes, compared with what was posted before. */
export function returnEvents(
  history: FundingHistory,
  funding: Funding,
  { borne: parts, returnId, dueAt }: Return,
): FundingEvent[] {
  const changeOf = (id: string, owedBefore: Money | undefined) => {
    const borne = parts?.get(id) ?? money(0, history.currency);
    if (!owedBefore || owedBefore.minor === borne.minor) return undefined;
    return { itemId: partId('return', returnId, id), borne, difference: subtractMoney(borne, owedBefore), dueAt };
  };
  const grants = [...funding.grants].flatMap(([grantId, { goesBack, party, owed }]): FundingEvent[] => {
    // A grant that is never repaid stays owed in full, unless the target was missed.
    const change = goesBack === 'NEVER' && funding.isRaised ? undefined : changeOf(grantId, owed);
    const data = { ...fundingIds(history, funding), grantId, ...(party && { party }) };
    return change ? [{ type: 'GrantReturned', data: { ...data, ...change } }] : [];
  });
  const contributions = sortedContributions(funding).flatMap(([enterpriseId, { pledgeId, owed }]): FundingEvent[] => {
    const change = changeOf(pledgeId, owed);
    const data = { ...fundingIds(history, funding), pledgeId, enterpriseId };
    return change ? [{ type: 'ContributionReturned', data: { ...data, ...change } }] : [];
  });
  return [...grants, ...contributions];
}

/** The contributions of one enterprise to all fundings. */
const ownIn = (state: FundingState, enterprise: EnterpriseId) =>
  state.status === 'ABSENT'
    ? []
    : [...state.fundings.values()].flatMap(({ outcome, contributions }) => {
        const own = contributions.get(enterprise);
        return own ? [{ outcome, isUnpaid: outcome === 'REACHED' && own.called !== undefined && !own.settled }] : [];
      });

/** The losses that the givers of cancelled fundings already cover, in minor units, without the funding `except`. */
export const lossesAlreadyCovered = (state: FundingState, except?: string): number =>
  state.status === 'ABSENT'
    ? 0
    : state.fundings.reduce((sum, { lost, fundingId }) => sum + (fundingId === except ? 0 : (lost?.minor ?? 0)), 0);

/** The refusal if an enterprise wants to give away its share before its contribution is paid in full. */
export const unpaidRefusal = (state: FundingState, enterprise: EnterpriseId, field: string): Refusal | undefined =>
  ownIn(state, enterprise).some(({ isUnpaid }) => isUnpaid) ? refusal('CONTRIBUTION_UNPAID', { field }) : undefined;

/** The refusal if an enterprise can't get a share yet: its contribution is not paid, or its pledge is still open. */
export const contributionRefusal = (
  state: FundingState,
  enterprise: EnterpriseId,
  field: string,
): Refusal | undefined =>
  unpaidRefusal(state, enterprise, field) ??
  (ownIn(state, enterprise).some(({ outcome }) => !outcome) ? refusal('PLEDGE_OPEN', { field }) : undefined);

/**
 * The refusal if the joint action can't be ended yet: its funding is open, or it holds money although the joint action
 * never took place.
 */
export function heldRefusal(state: FundingState, hasTakenPlace: boolean): Refusal | undefined {
  if (state.status === 'ABSENT') return undefined;
  if (!currentFunding(state).outcome) return refusal('FUNDING_OPEN');
  // After the money is returned, `isRaised` stays true, but the outcome is another one.
  const holdsMoney = state.fundings.some(({ outcome }) => outcome === 'REACHED');
  return holdsMoney && !hasTakenPlace ? refusal('FUNDING_HELD') : undefined;
}
