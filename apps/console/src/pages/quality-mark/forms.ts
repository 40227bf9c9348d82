// The mutations that this folder's pages may send. forms/define-form.ts explains the options.
import { defineForm } from '../../forms/define-form';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';

export const qualityMarkForms = [
  defineForm('answerMarkNotice'),
  defineForm('applyForMark'),
  defineForm('callOffQualityMark', { unguarded: 'takesStep' }),
  defineForm('changeMarkCriteria', { checks: [citeEarlierPaper] }),
  defineForm('editMarkRequirements'),
  defineForm('editMarkProducts'),
  defineForm('recordMarkAudit', { unguarded: 'addsEntry', checks: [citeEarlierPaper] }),
  defineForm('setUpQualityMark', { unguarded: 'addsEntry' }),
  defineForm('withdrawMarkLicence', { unguarded: 'takesStep' }),
];
