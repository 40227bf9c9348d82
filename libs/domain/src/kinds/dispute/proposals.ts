import type { DisputeEvent } from './events';
import type { ProposalsOf } from '../../framework/proposals';

/**
 * What a second person decides on in a dispute. `opened` has the events that make a proposal. The other tables have the
 * events that end one, with its id or the field that contains it.
 */
export const disputeProposals: ProposalsOf<DisputeEvent> = {
  opened: {
    // There is one proposal for each dispute, and a later one replaces it.
    DisputeOutcomeProposed: ({ disputeId, enterpriseId, action, outcomeId, amount = null, excused }) => ({
      id: disputeId,
      kind: 'DISPUTE',
      subjectId: disputeId,
      enterpriseId,
      amount,
      terms: [{ field: 'outcome', value: excused ? 'EXCUSED' : amount ? 'CORRECTED' : 'STANDS' }],
      approve: 'ApproveDisputeOutcome',
      reject: 'TurnDownDisputeOutcome',
      data: { disputeId, enterpriseId, action, outcomeId },
    }),
  },
  approved: {
    DisputeDecided: 'disputeId',
  },
  rejected: {
    DisputeOutcomeTurnedDown: 'disputeId',
  },
  lapsed: {
    DisputeWithdrawn: 'disputeId',
    DisputeLapsed: 'disputeId',
  },
};
