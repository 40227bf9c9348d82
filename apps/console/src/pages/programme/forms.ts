// The mutations that this folder's pages may send. forms/define-form.ts explains the options.
import { defineForm } from '../../forms/define-form';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';

export const programmeForms = [
  defineForm('adoptClusterPlan'),
  defineForm('adoptProgrammeStrategy'),
  defineForm('agreeOnDuty', { checks: [citeEarlierPaper] }),
  defineForm('changeClusterStage', { unguarded: 'statesChoice' }),
  defineForm('correctTraining'),
  defineForm('markCandidate'),
  defineForm('markClusterActivity', { unguarded: 'statesChoice' }),
  defineForm('publishFirmTotals', { unguarded: 'takesStep' }),
  defineForm('recordClusterMinutes', { unguarded: 'addsEntry', checks: [citeEarlierPaper] }),
  defineForm('recordClusterStudy'),
  defineForm('recordTraining', { unguarded: 'addsEntry' }),
  defineForm('recordTwinningResult', { unguarded: 'addsEntry', checks: [citeEarlierPaper] }),
  defineForm('removeTraining', { unguarded: 'takesStep' }),
  defineForm('removeTwinningRecord', { unguarded: 'takesStep' }),
  defineForm('reportClusterFigure', {
    unguarded: 'addsEntry',
    checks: [citeEarlierPaper],
    questions: [showCorrection],
  }),
  defineForm('reportFirmFigures', { questions: [showCorrection] }),
  defineForm('seatClusterBody'),
  defineForm('selectClusters'),
  defineForm('setSelectionCriteria'),
  defineForm('settleDuty'),
  defineForm('stateReadiness', { unguarded: 'statesChoice' }),
  defineForm('twinCluster'),
  defineForm('voidClusterFigure', { unguarded: 'takesStep' }),
  defineForm('voidClusterMinutes', { unguarded: 'takesStep' }),
  defineForm('withdrawFirmReport', { unguarded: 'takesStep' }),
  defineForm('withdrawReadiness', { unguarded: 'takesStep' }),
];
