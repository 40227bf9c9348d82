// The rules of this folder's forms. forms/define-form.ts says which forms need a line here.
import { defineForm } from '../../forms/define-form';
import { sendChanges } from '../../parts/members/send-changes';
import { requireTicked } from '../../parts/lists/require-ticked';
import { requireShown } from '../../parts/lists/load-list';
import { askAboutDoubtfulNames, askAboutSimilarNames, sendNames } from './names/checks';
import { askAboutOfficerName } from './officer-as-delegate';
import { askAboutSameName } from './suppliers';

export const memberForms = [
  defineForm('admitMember', { unguarded: 'takesStep' }),
  defineForm('appointDelegate', { unguarded: 'addsEntry' }),
  defineForm('correctEntry', {
    checks: [sendChanges({ mutation: 'reclassifyEnterprise', fields: ['size', 'kind', 'clusterId'] })],
  }),
  defineForm('deactivateSupplier', { unguarded: 'takesStep' }),
  defineForm('dismissLeader', { unguarded: 'takesStep' }),
  defineForm('electLeader', { unguarded: 'takesStep', checks: [requireTicked('scopes')] }),
  defineForm('endMandate', { unguarded: 'takesStep' }),
  defineForm('endMembership', { unguarded: 'takesStep' }),
  defineForm('eraseEntry', { unguarded: 'takesStep' }),
  defineForm('formNetwork', { unguarded: 'addsEntry' }),
  defineForm('issuePaymentRecord', { unguarded: 'addsEntry' }),
  defineForm('joinEntries', { unguarded: 'takesStep' }),
  defineForm('joinNetwork', { unguarded: 'takesStep', checks: [requireTicked('each..*.')] }),
  defineForm('leaveNetwork', { unguarded: 'takesStep' }),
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
