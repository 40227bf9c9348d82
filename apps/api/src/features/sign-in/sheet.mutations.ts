// Sign-in for people who have no login with an identity provider.
import { GiveOwnSignInCode, newSheetId, PrepareSignInSheet, refusal } from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import type { MutationHandler } from '../../core/commands/handler';
import { mutation } from '../../core/commands/mutation';
import type { PayloadField } from '../../core/commands/payload';
import { sheetShape, signInSheets } from './sheet.fields';

const sheets: PayloadField = {
  field: 'signInSheets',
  type: sheetShape,
  listDescription: 'Those that the viewer prepared or hands out.',
  read: (_written, ask) => ask(signInSheets, {}),
};
const returns = [sheets];

/**
 * Gives the sender a sign-in code for themselves. A sender who signed in with a code is refused, since they could begin
 * a second session and keep access when the first one is ended.
 */
const givingOwnCode: MutationHandler = async ({ send, holder }, data) => {
  if (!holder.session) return send(GiveOwnSignInCode, data);
  throw new MalformedCommand([refusal('NOT_PERMITTED', { who: 'somebody with a token of their own' })]);
};

/** The mutations for sheets with one-time codes. */
export const signInMutations = [
  mutation(PrepareSignInSheet, { returns, creates: ['sheetId', newSheetId] }),
  mutation(GiveOwnSignInCode, { returns, handle: givingOwnCode }),
];
