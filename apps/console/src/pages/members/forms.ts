// Declares what the server does with the forms for members, suppliers and networks before it calls the API.
// - `checks` can change or refuse a form. `questions` ask the person to confirm something.
// - By default, a form is merged with what others have changed since it was opened. `unguarded` says why a form needs
//   no merge: it adds a new entry (`addsEntry`), or takes a step and sends no saved values back (`takesStep`).
import { defineForm } from '../../forms/define-form';
import { sendChanges } from '../../parts/members/send-changes';
import { requireTicked } from '../../parts/lists/require-ticked';
import { requireShown } from '../../parts/lists/load-list';
import { readMatches, rewordMatch } from './joining/checks';
import { askAboutDoubtfulNames, askAboutSimilarNames, sendNames } from './names/checks';
import { askAboutOfficerName } from './officer-as-delegate';
import { askAboutSameName } from './suppliers';

export const memberForms = [
  defineForm('admitMember', { unguarded: 'takesStep' }),
  defineForm('agreeToJoinRequest', { unguarded: 'takesStep' }),
  defineForm('appointDelegate', { unguarded: 'addsEntry' }),
  defineForm('correctEntry', {
    checks: [sendChanges({ mutation: 'reclassifyEnterprise', fields: ['size', 'kind', 'clusterId'] })],
  }),
  defineForm('deactivateSupplier', { unguarded: 'takesStep' }),
  defineForm('dismissJoinRequests', { unguarded: 'takesStep', checks: [requireTicked('requestIds')] }),
  defineForm('dismissLeader', { unguarded: 'takesStep' }),
  defineForm('electLeader', { unguarded: 'takesStep', checks: [requireTicked('scopes')] }),
  defineForm('endJoinLink', { unguarded: 'takesStep' }),
  defineForm('endMandate', { unguarded: 'takesStep' }),
  defineForm('endMembership', { unguarded: 'takesStep' }),
  defineForm('eraseEntry', { unguarded: 'takesStep' }),
  defineForm('formNetwork', { unguarded: 'addsEntry' }),
  defineForm('issuePaymentRecord', { unguarded: 'addsEntry' }),
  defineForm('joinEntries', { unguarded: 'takesStep' }),
  defineForm('joinNetwork', { unguarded: 'takesStep', checks: [requireTicked('each..*.')] }),
  defineForm('leaveNetwork', { unguarded: 'takesStep' }),
  defineForm('matchJoinRequests', { unguarded: 'confirmsShown', checks: [readMatches], reword: rewordMatch }),
  defineForm('openJoinLink', { unguarded: 'takesStep' }),
  defineForm('reactivateSupplier', { unguarded: 'takesStep' }),
  defineForm('recordPartyInterest', { unguarded: 'addsEntry' }),
  defineForm('reclassifyEnterprise'),
  defineForm('registerEnterprises', {
    unguarded: 'addsEntry',
    checks: [requireShown, sendNames],
    questions: [askAboutOfficerName, askAboutDoubtfulNames, askAboutSimilarNames],
  }),
  defineForm('registerSupplier', { unguarded: 'addsEntry', questions: [askAboutSameName] }),
  defineForm('separateEntries', { unguarded: 'takesStep' }),
];
