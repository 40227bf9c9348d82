// All that the rest of the system needs to know about fundings.
import { defineKind } from '../framework/kind';
import { funding } from './aggregate';
import * as fundingEvents from './events';
import { fundingFacts } from './facts';
import { fundingResults } from './results';
import { fundingProposals } from './proposals';
import { fundingRefusals } from './refusals';
import { fundingSettlementProcess } from './settlement';

export const fundingKind = defineKind({
  refusals: ['Raising money', fundingRefusals],
  aggregates: [funding],
  topic: 'MONEY',
  events: fundingEvents,
  facts: fundingFacts,
  results: fundingResults,
  proposals: fundingProposals,
  process: fundingSettlementProcess,
});
