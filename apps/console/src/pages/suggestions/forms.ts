// Declares what the server does with the forms for members' suggestions before it calls the API. `checks` can change or
// refuse a form. `unguarded` says why a form is not merged with what others have changed meanwhile. See
// forms/define-form.ts.
import { defineForm, type Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { refuse } from '../../forms/refuse';

/** The browser can't require the unit, since a machine or a fair needs no quantity. */
const requireUnit: Check = (form) => {
  const lacksUnit = readText(form, 'quantity.value').trim() !== '' && readText(form, 'quantity.unit').trim() === '';
  return lacksUnit ? refuse('UNIT_NEEDED', 'quantity.unit') : form;
};

export const suggestionForms = [
  defineForm('suggestJointAction', { unguarded: 'addsEntry', checks: [requireUnit] }),
  defineForm('answerSuggestion'),
  defineForm('closeSuggestion', { unguarded: 'takesStep' }),
];
