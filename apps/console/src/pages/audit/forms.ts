import { defineForm } from '../../forms/define-form';

export const auditForms = [defineForm('answerFinding', { unguarded: 'addsEntry' })];
