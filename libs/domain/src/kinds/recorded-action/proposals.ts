import type { ProposalsOf } from '../../framework/proposals';
import type { RecordedActionEvent } from './events';
import type { RecordedAction } from './state';

/** A record waits as a proposed change, so it opens no proposal of its own. */
export const recordProposals: ProposalsOf<RecordedActionEvent, RecordedAction> = {
  opened: {},
  approved: { RecordPartlyApproved: ({ changeId }) => ({ partly: changeId }) },
};
