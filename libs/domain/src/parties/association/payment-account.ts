// The account that members pay to. A person who could change it alone could receive all payments, so each change needs
// a second person.
import type { Static } from '@sinclair/typebox';
import { accept, defineCommand, newIdOf, described, recordAs, type Policy } from '@jointly/kernel';
import { roleRefusal } from '../../authority';
import { commandsIn } from '../../framework/commands-in';
import { requireExisting } from '../../framework/existing';
import { noSuch } from '../../framework/refusals';
import { idSchema, objectSchema } from '../../framework/schemas';
import { associationStream } from '../../framework/streams';
import type { AssociationState } from './state';
import { paymentAccountFields, type AssociationEvent } from './events';

const aPaymentAccount = objectSchema(paymentAccountFields);
type PaymentAccount = Static<typeof aPaymentAccount>;

/** The id of the account that this command proposes. */
export const newPaymentAccountId = newIdOf('payTo');

const keepsBooks: Policy<unknown, AssociationState, unknown> = (command, association) =>
  roleRefusal(association, command, ['COORDINATOR', 'TREASURER']);

type NoLookups = Record<never, never>;

export const ProposePaymentAccount = defineCommand<PaymentAccount, AssociationState, NoLookups, AssociationEvent>({
  type: 'ProposePaymentAccount',
  description:
    'A coordinator or treasurer proposes the account to which members pay. Members see it once another person has confirmed it.',
  stream: ({ association }) => associationStream(association),
  input: aPaymentAccount,
  policies: [keepsBooks],
  decide: ({ id, data }) =>
    accept({ type: 'PaymentAccountProposed', data: { paymentAccountId: newPaymentAccountId(id), ...data } }),
});

const { approval } = commandsIn<AssociationState, AssociationEvent, NoLookups>({
  stream: ({ association }) => associationStream(association),
  allowed: [keepsBooks],
});

export const [ConfirmPaymentAccount, RejectPaymentAccount] = approval({
  fields: { paymentAccountId: described(idSchema, 'The account.') },
  findProposal: (association, data) => {
    const { proposedAccount: proposed } = requireExisting(association);
    return proposed?.paymentAccountId === data.paymentAccountId ? { by: proposed.proposedBy } : noSuch('proposal');
  },
  approve: {
    type: 'ConfirmPaymentAccount',
    description: 'Another person confirms the account that members pay to.',
    decide: ({ data: { paymentAccountId } }) => accept({ type: 'PaymentAccountConfirmed', data: { paymentAccountId } }),
  },
  reject: {
    type: 'RejectPaymentAccount',
    description: 'Another person rejects a proposed account for members’ payments. The previous one stays.',
    decide: recordAs('PaymentAccountRejected'),
  },
});
