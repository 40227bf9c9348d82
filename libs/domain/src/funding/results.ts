import type { ResultTable } from '../framework/fact-table';
import { getOrThrow } from '../framework/get-or-throw';
import type { FundingEvent } from './events';
import type { FundingState } from './state';

/** Who contributed follows from the accounts. */
export const fundingResults: ResultTable<FundingState, FundingEvent> = {
  // The funders of a machine that is not bought bear what was lost on it, so the association does not.
  FundingCancelled: (_before, { data: { action, fundingId: id, lost }, occurredAt: at }, { fundings }) => {
    const { isRaised, target } = getOrThrow(fundings, id);
    if (action.kind !== 'sharedAsset' || !isRaised) return [];
    return [{ fact: 'borne', action, id, minor: -Math.min(lost.minor, target.minor), at }];
  },
};
