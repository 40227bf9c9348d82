import { defineForm } from '../../forms/define-form';

export const qualityMarkForms = [
  defineForm('answerMarkNotice'),
  defineForm('applyForMark'),
  defineForm('changeMarkCriteria'),
  defineForm('recordMarkAudit'),
  defineForm('setUpQualityMark'),
];
