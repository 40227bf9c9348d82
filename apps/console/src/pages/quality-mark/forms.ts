// The rules of this folder's forms. forms/define-form.ts says which forms need a line here.
import { defineForm } from '../../forms/define-form';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';

export const qualityMarkForms = [
  defineForm('callOffQualityMark', { unguarded: 'takesStep' }),
  defineForm('changeMarkCriteria', { checks: [citeEarlierPaper] }),
  defineForm('recordMarkAudit', { pathInAction: [], unguarded: 'addsEntry', checks: [citeEarlierPaper] }),
  defineForm('setUpQualityMark', { unguarded: 'addsEntry' }),
  defineForm('withdrawMarkLicence', { unguarded: 'takesStep' }),
];
