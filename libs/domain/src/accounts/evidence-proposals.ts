import { ifSet } from '@jointly/kernel';
import type { ProposalsOf } from '../framework/proposals';
import type { AccountEvent } from './events';
import { partyOfProposal } from './proposals';

/** A second person decides on evidence that is added to a payment. */
export const evidenceProposals: ProposalsOf<AccountEvent> = {
  opened: {
    PaymentEvidenceAdded: ({ party, book, itemId, evidenceId, amount, paidAt }) => ({
      id: evidenceId,
      kind: 'PAYMENT_EVIDENCE',
      amount,
      paidAt,
      ...partyOfProposal(party),
      approve: 'ConfirmPaymentEvidence',
      reject: 'RejectPaymentEvidence',
      data: { party: { ...party }, ...ifSet({ book }), itemId, evidenceId },
    }),
  },
  changes: { PaymentEvidenceAdded: { leftOut: ['partyId'] } },
  approved: { PaymentEvidenceConfirmed: 'evidenceId' },
  rejected: { PaymentEvidenceRejected: 'evidenceId' },
};
