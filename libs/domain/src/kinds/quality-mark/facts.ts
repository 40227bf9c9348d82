import { withoutFacts, type FactTable } from '../../framework/fact-table';
import type { QualityMarkEvent } from './events';
import type { QualityMarkState } from './state';

/** Participation, savings and reliability are computed from facts. Quality marks do not affect them. */
export const qualityMarkFacts: FactTable<QualityMarkState, QualityMarkEvent> = withoutFacts(
  'QualityMarkSetUp',
  'TitleCorrected',
  'TextEdited',
  'MarkCriteriaChanged',
  'QualityMarkCalledOff',
  'MarkAppliedFor',
  'MarkGivenUp',
  'MarkProductsEdited',
  'MarkRequirementsEdited',
  'MarkApplicationLapsed',
  'MarkAudited',
  'MarkAuditVoided',
  'MarkNoticeAnswered',
  'MarkLicenceDecided',
  'MarkLicenceWithdrawn',
  'MarkDecisionTurnedDown',
);
