import { defineForm } from '../../forms/define-form';
import { askAboutApprovedPrices } from '../prices-alone/questions';
import { requireTickedRequest } from './decisions';
import { keepRowsWithNumber, rewordWrongNumber } from './join-numbers';

export const approvalForms = [
  defineForm('decide', {
    unguarded: 'confirmsShown',
    checks: [keepRowsWithNumber, requireTickedRequest],
    reword: rewordWrongNumber,
    questions: [askAboutApprovedPrices],
  }),
];
