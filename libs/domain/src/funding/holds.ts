// Refusals that commands on a funded joint action use. A share can't change hands before it is paid for, and a joint
// action can't end while its funding is open or holds unused money. A funding has an `outcome` once it has closed.
// A contribution's `called` is the amount that the member was asked to pay.
import type { EnterpriseId, Refusal } from '@jointly/kernel';
import { refusal } from './refusals';
import { currentFunding } from './rules';
import type { Funding, FundingState } from './state';

/** Lists the status of an enterprise's contribution to each funding in which it has one. */
function contributionsByMember(state: FundingState, enterprise: EnterpriseId) {
  if (state.status === 'ABSENT') return [];
  return [...state.fundings.values()].flatMap(({ outcome, contributions }) => {
    const contribution = contributions.get(enterprise);
    if (!contribution) return [];
    const isUnpaid = outcome === 'REACHED' && contribution.called !== undefined && !contribution.settled;
    return [{ isOpen: !outcome, isUnpaid }];
  });
}

/** The refusal if an enterprise wants to give away its share before its contribution is paid in full. */
export const unpaidRefusal = (state: FundingState, enterprise: EnterpriseId, field: string): Refusal | undefined =>
  contributionsByMember(state, enterprise).some(({ isUnpaid }) => isUnpaid)
    ? refusal('CONTRIBUTION_UNPAID', { field })
    : undefined;

/** The refusal if an enterprise can't get a share yet: its contribution is not paid, or its pledge is still open. */
export function contributionRefusal(state: FundingState, enterprise: EnterpriseId, field: string): Refusal | undefined {
  const refusalIfUnpaid = unpaidRefusal(state, enterprise, field);
  if (refusalIfUnpaid) return refusalIfUnpaid;
  const hasOpenPledge = contributionsByMember(state, enterprise).some(({ isOpen }) => isOpen);
  return hasOpenPledge ? refusal('PLEDGE_OPEN', { field }) : undefined;
}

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

/** The refusal while a funding holds money. Its outcome is REACHED only until that money is returned. */
export const moneyHeldRefusal = (state: FundingState): Refusal | undefined =>
  state.status !== 'ABSENT' && state.fundings.some(({ outcome }) => outcome === 'REACHED')
    ? refusal('FUNDING_HELD')
    : undefined;
