import { defineForm } from '../../forms/define-form';
import { askAboutApprovedPrices } from '../prices-alone/questions';
import { requireTickedRequest } from './decisions';

export const approvalForms = [
  defineForm('decide', {
    unguarded: 'confirmsShown',
    checks: [requireTickedRequest],
    questions: [askAboutApprovedPrices],
  }),
];
