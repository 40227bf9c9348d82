// All that the rest of the system needs to know about disputes.
import { defineKind } from '../framework/kind';
import { dispute } from '.';
import * as disputeEvents from './events';
import { disputeFacts } from './facts';
import { disputeProposals } from './proposals';
import { disputeRefusals } from './refusals';
import { disputeResults } from './results';
import { disputeSettlementProcess } from './settlement';

export const disputeKind = defineKind({
  refusals: ['Disputes', disputeRefusals],
  aggregates: [dispute],
  topic: 'DISPUTES',
  events: disputeEvents,
  facts: disputeFacts,
  results: disputeResults,
  proposals: disputeProposals,
  process: disputeSettlementProcess,
});
