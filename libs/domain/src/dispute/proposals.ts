import type { DisputeEvent } from './events';
import type { Dispute } from './state';
import type { ProposalsOf } from '../framework/proposals';

const outcomeOf = ({ amount, excused }: { readonly amount?: object | null; readonly excused?: boolean | undefined }) =>
  excused ? 'EXCUSED' : amount ? 'CORRECTED' : 'STANDS';

/**
 * What a second person decides on in a dispute. `opened` has the events that make a proposal. The other tables have the
 * events that end one, with its id or the field that contains it.
 */
export const disputeProposals: ProposalsOf<DisputeEvent, Dispute> = {
  opened: {
    // There is one proposal for each dispute, and a later one replaces it.
    DisputeOutcomeProposed: ({ disputeId, enterpriseId, action, outcomeId, amount = null, excused }) => ({
      id: disputeId,
      kind: 'DISPUTE',
      subjectId: disputeId,
      enterpriseId,
      amount,
      terms: [{ field: 'outcome', value: outcomeOf({ amount, excused }) }],
      approve: 'ApproveDisputeOutcome',
      reject: 'TurnDownDisputeOutcome',
      data: { disputeId, enterpriseId, action, outcomeId },
    }),
  },
  changes: {
    DisputeOutcomeProposed: {
      leftOut: ['excused'],
      adds: (data) => ({ outcome: outcomeOf(data) }),
      before: ({ amount }, dispute) => ({ amount: amount && dispute.amount }),
    },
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
