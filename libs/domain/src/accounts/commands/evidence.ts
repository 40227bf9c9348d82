// Two people add evidence to a payment that was entered without it. The payment then counts from its own date.
import { accept, described, money, defineIdKind, orThrow } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { getOrThrow } from '../../framework/get-or-throw';
import { noSuch, refusal } from '../../framework/refusals';
import { idSchema, reasonSchema } from '../../framework/schemas';
import { evidenceSchema } from '../../parts/evidence';
import { findItem, type AccountState, type Item } from '../state/account';
import { paymentOfDifference } from '../state/item-ids';
import { accountCommand, partyAndBook, accountApproval, type AccountRule } from './account-command';
import type { OnItem } from './entries';

const itemId = described(idSchema, 'The payment, as `accountItems` lists it.');

function findPayment(state: AccountState, id: string): Item | undefined {
  const item = findItem(state, id);
  if (item?.kind !== 'PAYMENT' || !item.paidAt) return undefined;
  // A gain or loss from exchange rates is stored as a payment too, beside the real one.
  const isExchangeDifference = Boolean(paymentOfDifference(id));
  return isExchangeDifference ? undefined : item;
}

const lacksEvidence: AccountRule<OnItem> = ({ data }, state) => {
  const payment = findPayment(state, data.itemId);
  if (!payment) return noSuch('confirmed payment', 'itemId');
  return payment.hasEvidence || payment.addedEvidence ? refusal('HAS_EVIDENCE') : undefined;
};

export const AddPaymentEvidence = accountCommand({
  type: 'AddPaymentEvidence',
  description:
    'A treasurer or coordinator adds evidence to a confirmed payment that has none. Once another person confirms it, the payment counts for the member’s reliability from the day on which it was made.',
  fields: { itemId, evidence: described(evidenceSchema, 'The bank statement or receipt, which shows the date.') },
  rules: [lacksEvidence],
  decide: ({ id, data: { party, itemId, evidence } }, state) => {
    const { whose, items, currency } = requireExisting(state);
    const { minor, paidAt } = getOrThrow(items, itemId);
    const payment = {
      itemId,
      amount: money(Math.abs(minor), currency),
      paidAt: orThrow(paidAt, 'the date of the payment'),
    };
    const added = { partyId: party.id, evidenceId: defineIdKind('evidence')(id), evidence };
    return accept({ type: 'PaymentEvidenceAdded', data: { ...whose, ...payment, ...added } });
  },
});

export const [ConfirmPaymentEvidence, RejectPaymentEvidence] = accountApproval({
  fields: { itemId, evidenceId: described(idSchema, 'The evidence that was added.') },
  findProposal: (account, { itemId, evidenceId }) => {
    const added = findPayment(account, itemId)?.addedEvidence;
    return added?.evidenceId === evidenceId ? added : noSuch('proposal', 'evidenceId');
  },
  approve: {
    type: 'ConfirmPaymentEvidence',
    description: 'Another person confirms that the added evidence shows the payment and its date.',
    decide: ({ data }) =>
      accept({
        type: 'PaymentEvidenceConfirmed',
        data: { ...partyAndBook(data), itemId: data.itemId, evidenceId: data.evidenceId },
      }),
  },
  reject: {
    type: 'RejectPaymentEvidence',
    description: 'Another person, or the person who added it, rejects the evidence of a payment.',
    fields: { reason: described(reasonSchema, 'Why the evidence is not enough.') },
    decide: ({ data }) => accept({ type: 'PaymentEvidenceRejected', data: { ...data, partyId: data.party.id } }),
  },
});
