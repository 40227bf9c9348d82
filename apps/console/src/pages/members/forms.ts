// The mutations that the pages about members, suppliers and networks may send. Before a form is sent, its `checks` can
// change or refuse it, and its `questions` can ask the person to confirm it. `replacesRecord` marks a form that saves a
// whole record, so that changes that others made in the meantime are kept.
import { defineForm } from '../../forms/define-form';
import { requireShown } from '../../parts/lists/load-list';
import { askAboutOfficerName } from './officer-as-delegate';
import { askAboutSameName } from './suppliers';

export const memberForms = [
  defineForm('admitMember'),
  defineForm('appointDelegate'),
  defineForm('correctCluster'),
  defineForm('correctEntry', { replacesRecord: true }),
  defineForm('deactivateSupplier'),
  defineForm('dismissLeader'),
  defineForm('electLeader'),
  defineForm('endMandate'),
  defineForm('endMembership'),
  defineForm('eraseEntry'),
  defineForm('formNetwork'),
  defineForm('issuePaymentRecord'),
  defineForm('joinEntries'),
  defineForm('joinNetwork'),
  defineForm('leaveNetwork'),
  defineForm('locatePlot'),
  defineForm('reactivateSupplier'),
  defineForm('reclassifyEnterprise', { replacesRecord: true }),
  defineForm('registerEnterprises', { checks: [requireShown], questions: [askAboutOfficerName] }),
  defineForm('registerSupplier', { questions: [askAboutSameName] }),
  defineForm('separateEntries'),
  defineForm('showPaymentRecord'),
];
