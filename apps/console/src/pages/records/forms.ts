// The mutations that this folder's pages may send. forms/define-form.ts explains the options.
import { defineForm } from '../../forms/define-form';

export const recordForms = [
  defineForm('confirmRecordedAction', { unguarded: 'confirmsShown' }),
  defineForm('objectToRecordedAction', { unguarded: 'statesChoice' }),
  defineForm('withdrawRecordedAction', { unguarded: 'takesStep' }),
];
