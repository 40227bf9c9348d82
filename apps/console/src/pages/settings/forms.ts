// Declares the forms of the settings, each by its mutation. `replacesRecord` marks a form that begins with a record's
// values and saves them as a whole, so that changes which others made meanwhile have to be merged in.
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
