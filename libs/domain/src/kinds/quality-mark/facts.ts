import { noFacts, type FactTable } from '../../framework/fact-table';
import type { QualityMarkEvent } from './events';
import type { QualityMarkState } from './state';

/** Participation, savings and reliability are computed from facts. Quality marks do not affect them. */
export const qualityMarkFacts: FactTable<QualityMarkState, QualityMarkEvent> = {
  QualityMarkSetUp: noFacts,
  MarkCriteriaChanged: noFacts,
  MarkAppliedFor: noFacts,
  MarkGivenUp: noFacts,
  MarkApplicationLapsed: noFacts,
  MarkAudited: noFacts,
  MarkNoticeAnswered: noFacts,
  MarkLicenceDecided: noFacts,
  MarkDecisionTurnedDown: noFacts,
};
