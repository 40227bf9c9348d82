// What `catalogue.ts` needs to know about consortia: the aggregates, their events and refusals, the facts for the
// indicators, what a second person decides on (proposals), and the process that posts to accounts.
import { defineKind } from '../../framework/kind';
import { noFacts } from '../../framework/fact-table';
import { consortium } from './aggregate';
import { consortiumEvents } from './events';
import { consortiumFacts } from './facts';
import { consortiumResults } from './results';
import { rulePack, rulePackEvents } from './packs/packs';
import { consortiumProposals } from './proposals';
import { consortiumRefusals } from './refusals';
import { consortiumProcess } from './settlement';

export const consortiumKind = defineKind({
  // The title is for the list of all refusals.
  refusals: ['Consortia', consortiumRefusals],
  aggregates: [consortium],
  topic: 'CONSORTIA',
  events: consortiumEvents,
  facts: consortiumFacts,
  results: consortiumResults,
  proposals: consortiumProposals,
  process: consortiumProcess,
});

/** The legal requirements of a country for consortia. */
export const rulePackKind = defineKind({
  aggregates: [rulePack],
  topic: 'RULES',
  events: rulePackEvents,
  facts: { RulePackWritten: noFacts },
});
