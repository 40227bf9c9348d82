import { defineForm } from '../../forms/define-form';

export const settingsForms = [
  defineForm('cancelLostPhone'),
  defineForm('changeLanguage'),
  defineForm('changeOwnContacts'),
  defineForm('changeRules', { replacesRecord: true }),
  defineForm('chooseMessages', { replacesRecord: true }),
  defineForm('confirmLostPhone'),
  defineForm('createCluster'),
  defineForm('createProgramKey'),
  defineForm('endSession'),
  defineForm('grantRole'),
  defineForm('prepareSignInSheet'),
  defineForm('reportLostPhone'),
  defineForm('resumeProgramKey'),
  defineForm('revokeProgramKey'),
  defineForm('revokeRole'),
  defineForm('signOutEverywhere'),
];
