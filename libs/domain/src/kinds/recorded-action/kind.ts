// What the catalogue needs to know about recorded actions.
import { defineKind } from '../../framework/kind';
import { recordedAction } from '.';
import * as recordEvents from './events';
import { recordFacts } from './facts';
import { recordProposals } from './proposals';
import { recordRefusals } from './refusals';
import { recordResults } from './results';
import { recordSettlementProcess } from './settlement';

export const recordedActionKind = defineKind({
  refusals: ['Recorded actions', recordRefusals],
  aggregates: [recordedAction],
  // `topicOf` lists each record with the joint actions of its own kind.
  topic: 'OTHER',
  events: recordEvents,
  facts: recordFacts,
  results: recordResults,
  proposals: recordProposals,
  process: recordSettlementProcess,
});
