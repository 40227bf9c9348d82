// The mutations that this folder's pages may send. forms/define-form.ts explains the options.
import { defineForm } from '../../forms/define-form';

export const settingsForms = [
  defineForm('cancelLostPhone', { unguarded: 'takesStep' }),
  defineForm('changeLanguage', { unguarded: 'statesChoice' }),
  defineForm('changeOwnContacts'),
  defineForm('changeRules'),
  defineForm('chooseMessages'),
  defineForm('confirmLostPhone', { unguarded: 'takesStep' }),
  defineForm('createCluster', { unguarded: 'addsEntry' }),
  defineForm('createProgramKey', { unguarded: 'addsEntry' }),
  defineForm('endSession', { unguarded: 'takesStep' }),
  defineForm('grantRole', { unguarded: 'addsEntry' }),
  defineForm('prepareSignInSheet', { unguarded: 'addsEntry' }),
  defineForm('reportLostPhone', { unguarded: 'addsEntry' }),
  defineForm('resumeProgramKey', { unguarded: 'takesStep' }),
  defineForm('revokeProgramKey', { unguarded: 'takesStep' }),
  defineForm('revokeRole', { unguarded: 'takesStep' }),
  defineForm('signOutEverywhere', { unguarded: 'takesStep' }),
];
