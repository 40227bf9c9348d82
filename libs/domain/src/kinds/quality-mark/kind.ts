// All that the rest of the system needs to know about quality marks.
import { allWithoutFacts } from '../../framework/fact-table';
import type { Kind } from '../../framework/kind';
import { qualityMark } from '.';
import * as qualityMarkEvents from './events';
import { markProposals } from './proposals';
import { markRefusals } from './refusals';

export const qualityMarkKind: Kind = {
  refusals: ['Quality marks', markRefusals],
  aggregates: [qualityMark],
  topic: 'SELLING',
  events: qualityMarkEvents,
  facts: allWithoutFacts(qualityMarkEvents),
  proposals: markProposals,
};
