// Declares the forms of the cluster programme, each by its mutation. `checks` change or refuse a form before it is
// sent. `questions` ask the person to confirm something first. `replacesRecord` marks a form that begins with a
// record's values and saves them as a whole, so that changes which others made meanwhile have to be merged in.
import { defineForm } from '../../forms/define-form';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';

export const programmeForms = [
  defineForm('adoptClusterPlan', { replacesRecord: true }),
  defineForm('adoptProgrammeStrategy', { replacesRecord: true }),
  defineForm('agreeOnDuty', { checks: [citeEarlierPaper], replacesRecord: true }),
  defineForm('changeClusterStage'),
  defineForm('correctTraining', { replacesRecord: true }),
  defineForm('markCandidate', { replacesRecord: true }),
  defineForm('publishFirmTotals'),
  defineForm('recordClusterMinutes', { checks: [citeEarlierPaper] }),
  defineForm('recordClusterStudy', { replacesRecord: true }),
  defineForm('recordTraining'),
  defineForm('recordTwinningResult', { checks: [citeEarlierPaper] }),
  defineForm('removeTraining'),
  defineForm('removeTwinningRecord'),
  defineForm('reportClusterFigure', { checks: [citeEarlierPaper], questions: [showCorrection] }),
  defineForm('reportFirmFigures', { questions: [showCorrection], replacesRecord: true }),
  defineForm('seatClusterBody', { replacesRecord: true }),
  defineForm('selectClusters'),
  defineForm('setSelectionCriteria', { replacesRecord: true }),
  defineForm('settleDuty'),
  defineForm('stateReadiness'),
  defineForm('twinCluster', { replacesRecord: true }),
  defineForm('voidClusterFigure'),
  defineForm('voidClusterMinutes'),
  defineForm('withdrawFirmReport'),
  defineForm('withdrawReadiness'),
];
