// The mutations that this folder's pages may send. forms/define-form.ts explains the options.
import { defineForm } from '../../forms/define-form';
import { sendChanges } from '../../parts/members/send-changes';
import { requireTicked } from '../../parts/lists/require-ticked';

export const settingsForms = [
  defineForm('cancelLostPhone', { unguarded: 'takesStep' }),
  defineForm('changeLanguage', { unguarded: 'statesChoice' }),
  defineForm('changeOwnContacts', {
    checks: [sendChanges({ mutation: 'chooseMessages', fields: ['stopped', 'hour'] })],
  }),
  defineForm('changeRules'),
  defineForm('chooseMessages'),
  defineForm('confirmLostPhone', { unguarded: 'takesStep' }),
  defineForm('createCluster', { unguarded: 'addsEntry' }),
  defineForm('createProgramKey', { unguarded: 'addsEntry', checks: [requireTicked('scopes')] }),
  defineForm('endSession', { unguarded: 'takesStep' }),
  defineForm('grantRole', { unguarded: 'addsEntry' }),
  defineForm('prepareSignInSheet', { unguarded: 'addsEntry', checks: [requireTicked('personIds')] }),
  defineForm('reportLostPhone', { unguarded: 'addsEntry' }),
  defineForm('resumeProgramKey', { unguarded: 'takesStep' }),
  defineForm('revokeProgramKey', { unguarded: 'takesStep' }),
  defineForm('revokeRole', { unguarded: 'takesStep' }),
  defineForm('signOutEverywhere', { unguarded: 'takesStep' }),
];
