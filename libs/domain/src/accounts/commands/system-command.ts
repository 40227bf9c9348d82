// Commands on accounts that the system gives because something happened in a joint action.
import { optional } from '@jointly/kernel';
import { commandsIn } from '../../framework/commands-in';
import { idSchema, objectSchema, type FieldValues } from '../../framework/schemas';
import { systemOnly } from '../../framework/system-only';
import { actionSchema, partySchema, type AccountEvent } from '../events';
import type { AccountState } from '../state/account';
import { accountOfCommand } from './account-command';

/**
 * The association has a book, and so has each consortium. `book` names one of them. If it is absent, it is the book
 * that the joint action belongs to.
 */
const ofAction = { party: partySchema, book: optional(idSchema), action: actionSchema };

/** Defines a command that follows from a joint action. No rule refuses it, and repeating it changes nothing. */
export const { command: systemCommand } = commandsIn<
  AccountState,
  AccountEvent,
  Record<never, never>,
  FieldValues<typeof ofAction>
>({
  stream: accountOfCommand,
  input: (fields) => objectSchema({ ...fields, ...ofAction }),
  allowed: [systemOnly],
});
