// The account that members pay to. A person who could change it alone could receive all payments, so each change needs
// a second person.
import { defineIdKind, described, recordAs, recordWithId, type Policy } from '@jointly/kernel';
import { roleRefusal } from '../../authority';
import { requireExisting } from '../../framework/existing';
import { noSuch } from '../../framework/refusals';
import { idSchema } from '../../framework/schemas';
import type { AssociationState } from '../../party-states/association/state';
import { paymentAccountFields } from '../../party-states/association/events';
import { associationCommand, associationApproval } from './define';

/** The id of the account that this command proposes. */
export const newPaymentAccountId = defineIdKind('payTo');

const keepsBooks: Policy<unknown, AssociationState, unknown> = (command, association) =>
  roleRefusal(association, command, ['COORDINATOR', 'TREASURER']);

export const ProposePaymentAccount = associationCommand({
  type: 'ProposePaymentAccount',
  description:
    'A coordinator or treasurer proposes the account to which members pay. Members see it once another person has confirmed it.',
  fields: paymentAccountFields,
  rules: [keepsBooks],
  decide: recordWithId('PaymentAccountProposed', 'paymentAccountId', newPaymentAccountId),
});

export const [ConfirmPaymentAccount, RejectPaymentAccount] = associationApproval({
  rules: [keepsBooks],
  fields: { paymentAccountId: described(idSchema, 'The account.') },
  findProposal: (association, data) => {
    const { proposedAccount } = requireExisting(association);
    return proposedAccount?.paymentAccountId === data.paymentAccountId
      ? { by: proposedAccount.proposedBy }
      : noSuch('proposal');
  },
  approve: {
    type: 'ConfirmPaymentAccount',
    description: 'Another person confirms the account that members pay to.',
    decide: recordAs('PaymentAccountConfirmed'),
  },
  reject: {
    type: 'RejectPaymentAccount',
    description: 'Another person rejects a proposed account for members’ payments. The previous one stays.',
    decide: recordAs('PaymentAccountRejected'),
  },
});
