// Defines the commands on the stream with an association's sign-in codes. They are named after the "sheet", which is a
// batch of such codes. `sheetApproval` defines a second person's approval, and `sheetCommand` any other command.
import type { AssociationLookups } from '../../authority';
import { commandsIn } from '../../framework/commands-in';
import { withAssociation } from '../../framework/lookups';
import { signInStream } from '../../framework/streams';
import type { SignInEvent } from './events';
import type { SignInState } from './state';

export const { command: sheetCommand, approval: sheetApproval } = commandsIn<
  SignInState,
  SignInEvent,
  AssociationLookups
>({
  stream: ({ association }) => signInStream(association),
  lookups: withAssociation,
});
