import type { Aggregate } from '@jointly/kernel';
import { requireExisting } from '../framework/existing';
import { collectCommands } from '../framework/collect';
import * as deciding from './deciding';
import type { DisputeEvent } from './events';
import * as opening from './opening';
import { evolveDispute, type DisputeState } from './state';

export * from './deciding';
export * from './events';
export { AddDisputeStatement, OpenDispute, WithdrawDispute } from './opening';
export type { Dispute } from './state';

/** A disagreement between a member and the association about something in a joint action. */
export const dispute: Aggregate<DisputeState, DisputeEvent> = {
  category: 'dispute',
  initial: { status: 'ABSENT' },
  evolve: evolveDispute,
  commands: collectCommands({ ...deciding, ...opening }, [
    'OpenDispute',
    'AddDisputeStatement',
    'WithdrawDispute',
    'ProposeDisputeOutcome',
  ]),
  deadlines: (state) => (state.status === 'OPEN' ? [{ name: 'decision', due: state.endsAt }] : []),
  // `of` has the ids that every event of the dispute contains.
  passDeadline: (state) => [{ type: 'DisputeLapsed', data: requireExisting(state).of }],
};
