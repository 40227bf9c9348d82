import { isJointAction } from '../accounts/chart';
import type { ResultTable } from '../framework/fact-table';
import type { DisputeEvent } from './events';
import type { DisputeState } from './state';

/**
 * States why a bill was disputed, and which decisions followed. The accounts report the amounts. These facts use no
 * state, since an auditor with a permit for a period gets none for disputes.
 */
export const disputeResults: ResultTable<DisputeState, DisputeEvent> = {
  DisputeOpened: (_before, { data: { action, enterpriseId: enterprise, disputeId: id, reason } }) =>
    isJointAction(action) ? [{ fact: 'claimed', action, enterprise, id, isNotOurs: reason === 'NOT_OURS' }] : [],
  DisputeDecided: (_before, { data: { action, enterpriseId: enterprise, disputeId: dispute, outcomeId: id } }) =>
    isJointAction(action) ? [{ fact: 'decided', action, enterprise, id, dispute }] : [],
};
