// The rules of this folder's forms. forms/define-form.ts says which forms need a line here.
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
  defineForm('agreeOnDuty', { checks: [citeEarlierPaper] }),
  defineForm('changeClusterStage', { unguarded: 'statesChoice' }),
  defineForm('correctTraining'),
  defineForm('markClusterActivity', { unguarded: 'statesChoice' }),
  defineForm('publishFirmTotals', { unguarded: 'takesStep' }),
  defineForm('recordClusterMinutes', { unguarded: 'addsEntry', checks: [citeEarlierPaper] }),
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
  defineForm('stateReadiness', { unguarded: 'statesChoice' }),
  defineForm('voidClusterFigure', { unguarded: 'takesStep' }),
  defineForm('voidClusterMinutes', { unguarded: 'takesStep' }),
  defineForm('withdrawFirmReport', { unguarded: 'takesStep' }),
  defineForm('withdrawReadiness', { unguarded: 'takesStep' }),
];
