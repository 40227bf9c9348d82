// The commands about messages: a server sends them, and each person chooses how to get them.
import { Type, type Static, type TProperties } from '@sinclair/typebox';
import {
  accept,
  canonicalJson,
  defineCommand,
  newIdOf,
  optional,
  recordAs,
  type Aggregate,
  type Command,
  type Decision,
  type CommandDescription,
} from '@jointly/kernel';
import { personIsKnown, type PersonLookups } from '../../authority';
import { objectSchema } from '../../framework/schemas';
import { messagesStream, personStream } from '../../framework/streams';
import { systemOnly } from '../../framework/system-only';
import { evolveMessages, isOpen, nextTry, noMessages, type MessagesState } from './state';
import { MessageClaimed, MessageRefused, MessagesBegun, MessageSent, messageChoice, type MessageEvent } from './events';

const newMessageId = newIdOf('message');

type DataOf<Event extends MessageEvent['type']> = Extract<MessageEvent, { type: Event }>['data'];

/** A command of the servers that send. It is decided on the stream of the person, or on that of the installation. */
const serverCommand = <Data extends object>(
  type: string,
  description: CommandDescription,
  fields: TProperties,
  decide: (command: Command<Data>, state: MessagesState) => Decision<MessageEvent>,
) =>
  defineCommand<Data, MessagesState, Record<string, never>, MessageEvent>({
    type,
    description,
    stream: ({ association, data }) =>
      messagesStream(association, (data as { readonly personId?: string }).personId ?? 'main'),
    input: objectSchema(fields),
    policies: [systemOnly],
    decide,
  });

export const BeginMessages = serverCommand<DataOf<'MessagesBegun'>>(
  'BeginMessages',
  'The system begins to send messages.',
  MessagesBegun.schema.properties,
  recordAs('MessagesBegun'),
);

const { messageId: _, ...claimFields } = MessageClaimed.schema.properties;

/** Changes whenever a server claims or sends a message to the person. */
export const sendingMark = ({ last }: MessagesState): string =>
  last ? `${last.messageId} ${last.triedAt} ${last.isDone}` : 'none';

/**
 * If several servers claim the same message, only one of them gets an event and sends it. `seen` is the mark of the
 * state for which the message was written. Another server may have claimed and sent it since.
 */
export const ClaimMessage = serverCommand<Omit<DataOf<'MessageClaimed'>, 'messageId'> & { readonly seen?: string }>(
  'ClaimMessage',
  'The system takes over sending a message to a person.',
  { ...claimFields, seen: optional(Type.String({ maxLength: 200 })) },
  ({ id, data: { seen, ...data }, now }, state) => {
    // Another server was faster. Accepting without an event tells this one not to send.
    if (seen !== undefined && seen !== sendingMark(state)) return accept();
    const { last } = state;
    const openMessage = last && isOpen(last, now) ? last : undefined;
    if (openMessage && now < nextTry(openMessage)) return accept();
    return accept({ type: 'MessageClaimed', data: { ...data, messageId: openMessage?.messageId ?? newMessageId(id) } });
  },
);

export const RecordMessageSent = serverCommand<DataOf<'MessageSent'>>(
  'RecordMessageSent',
  'The system records that a message was accepted for delivery.',
  MessageSent.schema.properties,
  recordAs('MessageSent'),
);

export const RecordMessageRefused = serverCommand<DataOf<'MessageRefused'>>(
  'RecordMessageRefused',
  'The system records that a person’s address does not exist.',
  MessageRefused.schema.properties,
  recordAs('MessageRefused'),
);

const choice = objectSchema(messageChoice);

export const ChooseMessages = defineCommand<Static<typeof choice>, MessagesState, PersonLookups, MessageEvent>({
  type: 'ChooseMessages',
  description:
    'A person chooses how messages reach them, at which hour, and in which language. An hour or a language that is left out stays as it is. One person is enough: it is their own affair.',
  stream: ({ association, actor }) => messagesStream(association, actor),
  lookups: ({ association, actor }) => ({ person: personStream(association, actor) }),
  input: choice,
  policies: [personIsKnown],
  decide: ({ actor: personId, data }, state) => {
    const chosen = { ...state.choice, ...data };
    const isSame = canonicalJson(chosen) === canonicalJson(state.choice);
    return isSame ? accept() : accept({ type: 'MessagesChosen', data: { personId, ...chosen } });
  },
});

export const messages: Aggregate<MessagesState, MessageEvent> = {
  category: 'messages',
  initial: noMessages,
  evolve: evolveMessages,
  commands: [BeginMessages, ClaimMessage, RecordMessageSent, ChooseMessages, RecordMessageRefused],
};
