// Declares what the server does with the forms for recorded actions before it calls the API. `checks` can change or
// refuse a form. `questions` ask the person to confirm something. `unguarded` says why a form is not merged with what
// others have changed meanwhile. See forms/define-form.ts.
import { defineForm } from '../../forms/define-form';
import { recordChecks } from './form/checks';
import { askAboutNewerVersion, unlessUnchanged } from './form/correction';
import { askAboutDiscount, askAboutPriceAlone } from './form/shares';
import { requireShown } from '../../parts/lists/load-list';
import { unpackTicks } from '../../parts/member-debts/ticks';

export const recordForms = [
  defineForm('confirmRecordedAction', { unguarded: 'confirmsShown' }),
  defineForm('importPastActions', { unguarded: 'confirmsShown', checks: [requireShown] }),
  defineForm('markRepaid', { unguarded: 'confirmsShown', checks: [unpackTicks] }),
  defineForm('objectToRecordedAction', { unguarded: 'statesChoice' }),
  defineForm('recordJointAction', {
    unguarded: 'confirmsShown',
    checks: recordChecks,
    questions: [askAboutNewerVersion, unlessUnchanged(askAboutDiscount), unlessUnchanged(askAboutPriceAlone)],
  }),
  defineForm('withdrawRecordedAction', { unguarded: 'takesStep' }),
];
