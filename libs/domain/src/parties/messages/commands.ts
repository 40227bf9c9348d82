// The commands about messages: a server sends them, and each person chooses how to get them.
import { Type, type Static } from '@sinclair/typebox';
import {
  accept,
  canonicalJson,
  defineCommand,
  defineIdKind,
  optional,
  recordAs,
  type Aggregate,
} from '@jointly/kernel';
import { personIsKnown, type PersonLookups } from '../../authority';
import { objectSchema } from '../../framework/schemas';
import { messagesStream } from '../../framework/streams';
import { systemOnly } from '../../framework/system-only';
import { evolveMessages, isOpen, nextTry, noMessages, type MessagesState } from './state';
import { MessageClaimed, MessageRefused, MessagesBegun, MessageSent, messageChoice, type MessageEvent } from './events';
import { lookUpActor } from '../../framework/lookups';
import { commandsIn } from '../../framework/commands-in';

const newMessageId = defineIdKind('message');

/** A command of the servers that send. It is decided on the stream of the person, or on that of the installation. */
const { command: serverCommand } = commandsIn<MessagesState, MessageEvent, Record<never, never>>({
  stream: ({ association, data }) =>
    messagesStream(association, (data as { readonly personId?: string }).personId ?? 'main'),
  allowed: [systemOnly],
});

export const BeginMessages = serverCommand({
  type: 'BeginMessages',
  description: 'The system begins to send messages.',
  fields: MessagesBegun.schema.properties,
  decide: recordAs('MessagesBegun'),
});

const { messageId: _, ...claimFields } = MessageClaimed.schema.properties;

/** A text that changes whenever a server claims or sends a message to the person. */
export const sendingMark = ({ last }: MessagesState): string =>
  last ? `${last.messageId} ${last.triedAt} ${last.isDone}` : 'none';

/**
 * If several servers claim the same message, only one of them gets an event and sends it. `seen` is the mark of the
 * state for which the message was written. Another server may have claimed and sent it since.
 */
export const ClaimMessage = serverCommand({
  type: 'ClaimMessage',
  description: 'The system takes over sending a message to a person.',
  fields: { ...claimFields, seen: optional(Type.String({ maxLength: 200 })) },
  decide: ({ id, data: { seen, ...data }, now }, state) => {
    // Another server was faster. Accepting without an event tells this one not to send.
    if (seen !== undefined && seen !== sendingMark(state)) return accept();
    const { last } = state;
    const openMessage = last && isOpen(last, now) ? last : undefined;
    if (openMessage && now < nextTry(openMessage)) return accept();
    return accept({ type: 'MessageClaimed', data: { ...data, messageId: openMessage?.messageId ?? newMessageId(id) } });
  },
});

export const RecordMessageSent = serverCommand({
  type: 'RecordMessageSent',
  description: 'The system records that a message was accepted for delivery.',
  fields: MessageSent.schema.properties,
  decide: recordAs('MessageSent'),
});

export const RecordMessageRefused = serverCommand({
  type: 'RecordMessageRefused',
  description: 'The system records that a person’s address does not exist.',
  fields: MessageRefused.schema.properties,
  decide: recordAs('MessageRefused'),
});

const choice = objectSchema(messageChoice);

export const ChooseMessages = defineCommand<Static<typeof choice>, MessagesState, PersonLookups, MessageEvent>({
  type: 'ChooseMessages',
  description:
    'A person chooses how messages reach them, at which hour, and in which language. An hour or a language that is left out stays as it is. One person is enough: it is their own affair.',
  stream: ({ association, actor }) => messagesStream(association, actor),
  lookups: lookUpActor,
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
