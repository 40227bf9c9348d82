// All that the rest of the system needs to know about quality marks.
import { defineKind } from '../../framework/kind';
import { qualityMark } from '.';
import * as qualityMarkEvents from './events';
import { qualityMarkFacts } from './facts';
import { markProposals } from './proposals';
import { markRefusals } from './refusals';

export const qualityMarkKind = defineKind({
  refusals: ['Quality marks', markRefusals],
  aggregates: [qualityMark],
  events: qualityMarkEvents,
  facts: qualityMarkFacts,
  proposals: markProposals,
});
