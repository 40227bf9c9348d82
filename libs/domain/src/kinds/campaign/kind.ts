// What `catalogue.ts` needs to know about campaigns: the aggregate, its events and refusals, the facts for the
// indicators, what a second person decides on (proposals), and the process that posts to accounts.
import { defineKind } from '../../framework/kind';
import { campaign } from '.';
import * as campaignEvents from './events';
import { campaignFacts } from './facts';
import { campaignResults } from './results';
import { campaignProposals } from './proposals';
import { campaignRefusals } from './refusals';
import { campaignSettlementProcess } from './settlement';

export const campaignKind = defineKind({
  refusals: ['Campaigns', campaignRefusals],
  aggregates: [campaign],
  topic: 'SELLING',
  events: campaignEvents,
  facts: campaignFacts,
  results: campaignResults,
  proposals: campaignProposals,
  process: campaignSettlementProcess,
});
