// What the catalogue needs to know about recorded actions.
import { withoutFacts } from '../../framework/fact-table';
import { defineKind } from '../../framework/kind';
import { recordedAction } from '.';
import * as recordEvents from './events';
import { recordProposals } from './proposals';
import { recordRefusals } from './refusals';
import { recordSettlementProcess } from './settlement';

export const recordedActionKind = defineKind({
  refusals: ['Recorded actions', recordRefusals],
  aggregates: [recordedAction],
  events: recordEvents,
  facts: withoutFacts(
    'JointActionRecorded',
    'RecordedActionWithdrawn',
    'RecordPartlyApproved',
    'RecordedActionObjectedTo',
    'RecordedActionConfirmed',
  ),
  proposals: recordProposals,
  process: recordSettlementProcess,
});
