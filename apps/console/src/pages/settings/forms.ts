// Declares what the server does with the forms for settings, roles and signing in before it calls the API. `checks` can
// change or refuse a form. `unguarded` says why a form is not merged with what others have changed meanwhile. See
// forms/define-form.ts.
// `path` names the page that has the form, so that a waiting or rejected entry can be entered again there.
import { defineForm } from '../../forms/define-form';
import { sendChanges } from '../../parts/members/send-changes';
import { requireTicked } from '../../parts/lists/require-ticked';

export const settingsForms = [
  defineForm('addDevice', { unguarded: 'takesStep' }),
  defineForm('allowArchive', { unguarded: 'takesStep' }),
  defineForm('allowErasure', { unguarded: 'takesStep' }),
  defineForm('closeAssociation', { unguarded: 'takesStep' }),
  defineForm('reopenAssociation', { unguarded: 'takesStep' }),
  defineForm('withdrawLeavingConsent', { unguarded: 'takesStep' }),
  defineForm('cancelLostPhone', { unguarded: 'takesStep' }),
  defineForm('changeLanguage', { unguarded: 'statesChoice' }),
  defineForm('changeOwnContacts', {
    checks: [sendChanges({ mutation: 'chooseMessages', fields: ['stopped', 'hour'] })],
  }),
  defineForm('changeRules', { path: ['people', 'settings'] }),
  defineForm('chooseMessages'),
  defineForm('confirmLostPhone', { unguarded: 'takesStep' }),
  defineForm('createCluster', { unguarded: 'addsEntry' }),
  defineForm('createProgramKey', {
    path: ['people', 'keys'],
    unguarded: 'addsEntry',
    checks: [requireTicked('scopes')],
  }),
  defineForm('endSession', { unguarded: 'takesStep' }),
  defineForm('grantRole', { path: ['people'], unguarded: 'addsEntry' }),
  defineForm('prepareSignInSheet', {
    path: ['people', 'codes'],
    unguarded: 'addsEntry',
    checks: [requireTicked('personIds')],
  }),
  defineForm('reportLostPhone', { unguarded: 'addsEntry' }),
  defineForm('resumeProgramKey', { unguarded: 'takesStep' }),
  defineForm('revokeProgramKey', { unguarded: 'takesStep' }),
  defineForm('revokeRole', { unguarded: 'takesStep' }),
  defineForm('sendTestPush', { unguarded: 'takesStep' }),
  defineForm('signOutEverywhere', { unguarded: 'takesStep' }),
  defineForm('subscribeToPush', { unguarded: 'takesStep' }),
  defineForm('unsubscribeFromPush', { unguarded: 'takesStep' }),
];
