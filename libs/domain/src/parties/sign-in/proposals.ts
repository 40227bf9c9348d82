import { contactsOf } from '../../framework/changes';
import type { ProposalsOf } from '../../framework/proposals';
import type { SignInEvent } from './events';

/**
 * What a second person decides on: a sheet of sign-in codes. `opened` turns an event into the proposal that it opens.
 * The other tables list the events that end a proposal, each with the field that holds the proposal's id.
 */
export const signInProposals: ProposalsOf<SignInEvent> = {
  opened: {
    SignInSheetPrepared: ({ sheetId: id, personIds }) => ({
      id,
      kind: 'SIGN_IN',
      amount: null,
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
      adds: ({ personIds }) => ({ people: personIds.map((id) => ({ personId: id, ...contactsOf(id) })) }),
    },
  },
  approved: {
    SignInSheetApproved: 'sheetId',
  },
  rejected: {
    SignInSheetRejected: 'sheetId',
  },
};
