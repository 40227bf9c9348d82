import { ifSet } from '@jointly/kernel';
import type { ProposalsOf } from '../framework/proposals';
import type { DisputeEvent, outcomeFields } from './events';
import type { Dispute } from './state';
import type { FieldValues } from '../framework/schemas';

function outcomeCode({ amount, excused }: FieldValues<typeof outcomeFields>) {
  if (excused) return 'EXCUSED';
  return amount ? 'CORRECTED' : 'STANDS';
}

/** Declares a mediator's outcome as a proposal for a second person: the event that opens it, and those that end it. */
export const disputeProposals: ProposalsOf<DisputeEvent, Dispute> = {
  opened: {
    // There is one proposal for each dispute, and a later one replaces it.
    DisputeOutcomeProposed: ({ disputeId, enterpriseId, action, outcomeId, ...outcome }) => ({
      id: disputeId,
      kind: 'DISPUTE',
      subjectId: disputeId,
      enterpriseId,
      ...ifSet({ amount: outcome.amount }),
      terms: [{ field: 'outcome', value: outcomeCode(outcome) }],
      approve: 'ApproveDisputeOutcome',
      reject: 'TurnDownDisputeOutcome',
      data: { disputeId, enterpriseId, action, outcomeId },
    }),
  },
  // The approver sees the code of the outcome in place of `excused`, and the disputed amount beside a new amount.
  changes: {
    DisputeOutcomeProposed: {
      leftOut: ['excused'],
      adds: (data) => ({ outcome: outcomeCode(data) }),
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
