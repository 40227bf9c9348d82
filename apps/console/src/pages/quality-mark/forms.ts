// Declares the forms of quality marks, each by its mutation. `checks` change or refuse a form before it is sent.
// `replacesRecord` marks a form that begins with a record's values and saves them as a whole, so that changes which
// others made meanwhile have to be merged in.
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
