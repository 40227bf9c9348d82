// The mutations that this folder's pages may send. forms/define-form.ts explains the options.
import { defineForm, type Check } from '../../forms/define-form';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';
import { unclear } from '../../texts/typed';
import { askAboutLostRecords, readNames } from './lost-records';

/** An activity's status, trainings and readiness go by its name, so two activities can't share one. */
const requireDistinctActivities: Check = (form) => {
  const names = readNames(form, 'activities');
  const repeated = names.find((name, index) => name !== '' && names.indexOf(name) < index);
  return repeated ? unclear('ACTIVITY_REPEATED', { name: repeated }) : form;
};

export const programmeForms = [
  defineForm('adoptClusterPlan', { checks: [requireDistinctActivities], questions: [askAboutLostRecords] }),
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
