import type { Aggregate } from '@jointly/kernel';
import { ApproveDisputeOutcome, ProposeDisputeOutcome, TurnDownDisputeOutcome } from './deciding';
import { requireExisting } from '../framework/existing';
import type { DisputeEvent } from './events';
import { AddDisputeStatement, OpenDispute, WithdrawDispute } from './opening';
import { evolveDispute, type DisputeState } from './state';

export * from './deciding';
export * from './events';
export { AddDisputeStatement, OpenDispute, WithdrawDispute } from './opening';
export { disputeSettlementProcess } from './settlement';
export type { Dispute, DisputeState } from './state';

/** A disagreement between a member and the association about something in a joint action. */
export const dispute: Aggregate<DisputeState, DisputeEvent> = {
  category: 'dispute',
  initial: { status: 'ABSENT' },
  evolve: evolveDispute,
  commands: [
    ...[OpenDispute, AddDisputeStatement, WithdrawDispute],
    ...[ProposeDisputeOutcome, ApproveDisputeOutcome, TurnDownDisputeOutcome],
  ],
  deadlines: (state) => (state.status === 'OPEN' ? [{ name: 'decision', due: state.endsAt }] : []),
  // `of` has the ids that every event of the dispute contains.
  passDeadline: (state) => [{ type: 'DisputeLapsed', data: requireExisting(state).of }],
};
