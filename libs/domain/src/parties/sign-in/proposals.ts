import { presentContacts } from '../../framework/changes';
import type { ProposalsOf } from '../../framework/proposals';
import type { SignInEvent } from './events';

/** What a second person decides on: a sheet of sign-in codes. */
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
    // The halves of a code are sent to these contacts.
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
