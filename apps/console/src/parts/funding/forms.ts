import { defineForm } from '../../forms/define-form';
import { askAboveTarget, showCorrection } from '../corrections/compared-figures';

export const fundingForms = [
  defineForm('addLateGrant', { questions: [askAboveTarget] }),
  defineForm('agreeOnSharing', { replacesRecord: true }),
  defineForm('bridgeGrant'),
  defineForm('cancelFunding'),
  defineForm('closeFunding'),
  defineForm('correctFundingTarget', { questions: [showCorrection] }),
  defineForm('correctGrant', { questions: [showCorrection], replacesRecord: true }),
  defineForm('correctPledge', { questions: [showCorrection] }),
  defineForm('moveFundingDeadline'),
  defineForm('openFunding'),
  defineForm('pledge', { questions: [askAboveTarget, showCorrection] }),
  defineForm('proposeDistribution'),
  defineForm('recordGrant', { questions: [askAboveTarget] }),
  defineForm('withdrawGrant'),
  defineForm('withdrawPledge'),
];
