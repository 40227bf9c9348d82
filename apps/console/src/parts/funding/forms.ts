import { defineForm } from '../../forms/define-form';

export const fundingForms = [
  defineForm('agreeOnSharing'),
  defineForm('bridgeGrant'),
  defineForm('cancelFunding'),
  defineForm('closeFunding'),
  defineForm('correctFundingTarget'),
  defineForm('correctGrant'),
  defineForm('correctPledge'),
  defineForm('moveFundingDeadline'),
  defineForm('openFunding'),
  defineForm('pledge'),
  defineForm('proposeDistribution'),
  defineForm('recordGrant'),
  defineForm('withdrawGrant'),
  defineForm('withdrawPledge'),
];
