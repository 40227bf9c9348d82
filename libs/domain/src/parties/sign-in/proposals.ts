import { presentContacts } from '../../framework/changes';
import type { ProposalsOf } from '../../framework/proposals';
import type { SignInEvent } from './events';

/**
 * A sheet of sign-in codes needs a second person's approval. This table says which events open, approve and reject that
 * proposal. `changes` adjusts the fields that the approver is shown.
 */
export const signInProposals: ProposalsOf<SignInEvent> = {
  opened: {
    SignInSheetPrepared: ({ sheetId: id, personIds }) => ({
      id,
      kind: 'SIGN_IN',
      terms: [{ field: 'people', value: String(personIds.length) }],
      approve: 'ApproveSignInSheet',
      reject: 'RejectSignInSheet',
      data: { sheetId: id },
    }),
  },
  changes: {
    // The approver sees each person with their contacts, since the halves of the codes are sent there.
    SignInSheetPrepared: {
      leftOut: ['personIds'],
      adds: ({ personIds }) => ({ people: personIds.map((id) => ({ personId: id, ...presentContacts(id) })) }),
    },
  },
  approved: {
    SignInSheetApproved: 'sheetId',
  },
  rejected: {
    SignInSheetRejected: 'sheetId',
  },
};
