import { defineForm } from '../../forms/define-form';

export const noticeForms = [
  defineForm('sendNotice', { unguarded: 'confirmsShown' }),
  defineForm('withdrawNotice', { unguarded: 'takesStep' }),
];
