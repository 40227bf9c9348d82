// The account that members pay to. A person who could change it alone could receive all payments, so each change needs
// a second person.
import type { Static } from '@sinclair/typebox';
import { accept, defineCommand, newIdOf, described, type Policy, recordAs } from '@jointly/kernel';
import { roleRefusal } from '../../authority';
import { requireExisting } from '../../framework/existing';
import { decisionRefusal } from '../../parts/another-person';
import { noSuch } from '../../framework/refusals';
import { idSchema, objectSchema } from '../../framework/schemas';
import { associationStream } from '../../framework/streams';
import { paymentAccountFields, type AssociationEvent, type AssociationState } from './state';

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

const thisAccount = objectSchema({ paymentAccountId: described(idSchema, 'The account.') });
type Decision = Static<typeof thisAccount>;

const deciderIsNotProposer: Policy<Decision, AssociationState, unknown> = ({ actor, data }, association) => {
  const { proposedAccount } = requireExisting(association);
  const isThisOne = proposedAccount?.paymentAccountId === data.paymentAccountId;
  return decisionRefusal(actor, isThisOne ? { by: proposedAccount.proposedBy } : undefined, noSuch('proposal'));
};

export const ConfirmPaymentAccount = defineCommand<Decision, AssociationState, NoLookups, AssociationEvent>({
  type: 'ConfirmPaymentAccount',
  description: 'Another person confirms the account that members pay to.',
  stream: ({ association }) => associationStream(association),
  input: thisAccount,
  policies: [keepsBooks, deciderIsNotProposer],
  decide: ({ data: { paymentAccountId } }) => accept({ type: 'PaymentAccountConfirmed', data: { paymentAccountId } }),
});

export const RejectPaymentAccount = defineCommand<Decision, AssociationState, NoLookups, AssociationEvent>({
  type: 'RejectPaymentAccount',
  description: 'Another person rejects a proposed account for members’ payments. The previous one stays.',
  stream: ({ association }) => associationStream(association),
  input: thisAccount,
  policies: [keepsBooks, deciderIsNotProposer],
  decide: recordAs('PaymentAccountRejected'),
});
