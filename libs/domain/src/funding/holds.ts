// What a funding prevents in its joint action: that a share changes hands unpaid, or that the joint action ends.
import type { EnterpriseId, Refusal } from '@jointly/kernel';
import { refusal } from './refusals';
import { currentFunding } from './rules';
import type { Funding, FundingState } from './state';

/** The contributions of one enterprise to all fundings. */
const contributionsByMember = (state: FundingState, enterprise: EnterpriseId) =>
  state.status === 'ABSENT'
    ? []
    : [...state.fundings.values()].flatMap(({ outcome, contributions }) => {
        const own = contributions.get(enterprise);
        return own ? [{ outcome, isUnpaid: outcome === 'REACHED' && own.called !== undefined && !own.settled }] : [];
      });

/** The refusal if an enterprise wants to give away its share before its contribution is paid in full. */
export const unpaidRefusal = (state: FundingState, enterprise: EnterpriseId, field: string): Refusal | undefined =>
  contributionsByMember(state, enterprise).some(({ isUnpaid }) => isUnpaid)
    ? refusal('CONTRIBUTION_UNPAID', { field })
    : undefined;

/** The refusal if an enterprise can't get a share yet: its contribution is not paid, or its pledge is still open. */
export const contributionRefusal = (
  state: FundingState,
  enterprise: EnterpriseId,
  field: string,
): Refusal | undefined =>
  unpaidRefusal(state, enterprise, field) ??
  (contributionsByMember(state, enterprise).some(({ outcome }) => !outcome)
    ? refusal('PLEDGE_OPEN', { field })
    : undefined);

/**
 * The refusal if the joint action can't be ended yet: its funding is open, or it holds money although the joint action
 * never took place.
 */
export function fundsHeldRefusal(state: FundingState, hasTakenPlace: boolean): Refusal | undefined {
  if (findOpenFunding(state)) return refusal('FUNDING_OPEN');
  return hasTakenPlace ? undefined : moneyHeldRefusal(state);
}

export const findOpenFunding = (state: FundingState): Funding | undefined =>
  state.status === 'ABSENT' || currentFunding(state).outcome ? undefined : currentFunding(state);

/** After the money is returned, `isRaised` stays true, but the outcome is another one. */
export const moneyHeldRefusal = (state: FundingState): Refusal | undefined =>
  state.status !== 'ABSENT' && state.fundings.some(({ outcome }) => outcome === 'REACHED')
    ? refusal('FUNDING_HELD')
    : undefined;
