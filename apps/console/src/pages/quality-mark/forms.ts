import { defineForm } from '../../forms/define-form';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';

export const qualityMarkForms = [
  defineForm('answerMarkNotice'),
  defineForm('applyForMark', { replacesRecord: true }),
  defineForm('callOffQualityMark'),
  defineForm('changeMarkCriteria', { checks: [citeEarlierPaper], replacesRecord: true }),
  defineForm('editMarkRequirements'),
  defineForm('editMarkProducts', { replacesRecord: true }),
  defineForm('recordMarkAudit', { checks: [citeEarlierPaper] }),
  defineForm('setUpQualityMark'),
  defineForm('withdrawMarkLicence'),
];
