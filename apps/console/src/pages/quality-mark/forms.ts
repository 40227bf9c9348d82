// Declares what the server does with the forms for quality marks before it calls the API. `checks` can change or refuse
// a form. `unguarded` says why a form is not merged with what others have changed meanwhile. See forms/define-form.ts.
// `pathInAction` says where a form is, so that a waiting or rejected entry can be entered again there. It is the path
// below the mark's page, and `[]` is that page itself.
import { defineForm } from '../../forms/define-form';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';

export const qualityMarkForms = [
  defineForm('callOffQualityMark', { unguarded: 'takesStep' }),
  defineForm('changeMarkCriteria', { checks: [citeEarlierPaper] }),
  defineForm('recordMarkAudit', { pathInAction: [], unguarded: 'addsEntry', checks: [citeEarlierPaper] }),
  defineForm('setUpQualityMark', { unguarded: 'addsEntry' }),
  defineForm('withdrawMarkLicence', { unguarded: 'takesStep' }),
];
