// The rules of this folder's forms. forms/define-form.ts says which forms need a line here.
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
