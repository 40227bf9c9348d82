// Commands on accounts that the system gives because something happened in a joint action.
import type { Static, TObject, TProperties } from '@sinclair/typebox';
import {
  defineCommand,
  optional,
  type Command,
  type CommandDefinition,
  type StreamState,
  type StreamId,
  type CommandDescription,
} from '@jointly/kernel';
import { bookOfCommand } from '../../framework/lookups';
import { idSchema, objectSchema } from '../../framework/schemas';
import { accountStream } from '../../framework/streams';
import { systemOnly } from '../../framework/system-only';
import { actionSchema, partySchema, type AccountEvent } from '../events';
import type { AccountState } from '../state/account';

/**
 * The association has a book, and so has each consortium. `book` names one of them. If it is absent, it is the book
 * that the joint action belongs to.
 */
const ofAction = { party: partySchema, book: optional(idSchema), action: actionSchema };

export type SystemCommandData<Fields extends TProperties> = Static<TObject<Fields>> & Static<TObject<typeof ofAction>>;

interface Definition<Fields extends TProperties, Lookups extends Record<string, StreamState>> {
  readonly type: string;
  readonly description: CommandDescription;
  readonly fields: Fields;
  readonly lookups: (command: Pick<Command<SystemCommandData<Fields>>, 'association' | 'data'>) => {
    readonly [Name in keyof Lookups]: StreamId;
  };
  readonly decide: CommandDefinition<SystemCommandData<Fields>, AccountState, Lookups, AccountEvent>['decide'];
}

/** Defines a command that follows from a joint action. No rule refuses it, and repeating it changes nothing. */
export const systemCommand = <Lookups extends Record<string, StreamState>, Fields extends TProperties>({
  fields,
  ...definition
}: Definition<Fields, Lookups>) =>
  defineCommand<SystemCommandData<Fields>, AccountState, Lookups, AccountEvent>({
    ...definition,
    input: objectSchema({ ...(fields as TProperties), ...ofAction }),
    policies: [systemOnly],
    stream: ({ association, data }) => accountStream(association, data.party.id, bookOfCommand(data)),
  });
