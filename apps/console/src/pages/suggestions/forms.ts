import { defineForm } from '../../forms/define-form';

export const suggestionForms = [
  defineForm('suggestJointAction', { unguarded: 'addsEntry' }),
  defineForm('answerSuggestion', { unguarded: 'statesChoice' }),
  defineForm('closeSuggestion', { unguarded: 'takesStep' }),
];
