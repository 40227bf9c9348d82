// What the catalogue needs to know about a programme over many clusters, and about the reports of firms.
import type { Kind } from '../framework/kind';
import { firmReportEvents } from './firm-reports/events';
import { firmReports } from './firm-reports/commands';
import { programmeRefusals } from './refusals';
import { programme } from './selection/commands';
import { programmeEvents } from './selection/events';
import { allWithoutFacts } from '../framework/fact-table';

const events = [...programmeEvents, ...firmReportEvents];

export const programmeKind: Kind = {
  refusals: ['Programmes', programmeRefusals],
  aggregates: [programme, firmReports],
  topic: 'PLAN',
  events,
  facts: allWithoutFacts(events),
};
