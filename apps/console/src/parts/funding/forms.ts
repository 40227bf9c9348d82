import { defineForm } from '../../forms/define-form';
import { askAboveTarget, showCorrection } from '../corrections/compared-figures';
import { askAboutSecondGrant } from './questions';

export const fundingForms = [
  defineForm('addLateGrant', { questions: [askAboutSecondGrant, askAboveTarget] }),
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
  defineForm('recordGrant', { questions: [askAboutSecondGrant, askAboveTarget] }),
  defineForm('withdrawGrant'),
  defineForm('withdrawPledge'),
];
