import type { ResultTable } from '../framework/fact-table';
import { getOrThrow } from '../framework/get-or-throw';
import type { FundingEvent } from './events';
import type { FundingState } from './state';

/** What fundings add to the results of joint actions. Contributions need no entry, since the accounts report them. */
export const fundingResults: ResultTable<FundingState, FundingEvent> = {
  // When the funding of a shared asset is cancelled, its givers bear the loss. The fact `borne` counts what the
  // association bears, so a negative amount takes the givers' part off again.
  FundingCancelled: (_before, { data: { action, fundingId: id, lost }, occurredAt: at }, { fundings }) => {
    const { isRaised, target } = getOrThrow(fundings, id);
    if (action.kind !== 'sharedAsset' || !isRaised) return [];
    return [{ fact: 'borne', action, id, minor: -Math.min(lost.minor, target.minor), at }];
  },
};
