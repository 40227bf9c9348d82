// People get messages about their tasks, and choose how to get them. Several servers may run at once. So a server first
// claims a message in the log, then sends it, and then records the result.
import { Type, type Static } from '@sinclair/typebox';
import {
  accept,
  canonicalJson,
  defineCommand,
  defineIdKind,
  optional,
  partId,
  recordAs,
  type Aggregate,
} from '@jointly/kernel';
import { personIsKnown, type PersonLookups } from '../../authority';
import { objectSchema } from '../../framework/schemas';
import { messagesStream } from '../../framework/streams';
import { systemOnly } from '../../framework/system-only';
import { evolveMessages, isStillToBeSent, nextTry, noMessages, type MessagesState } from './state';
import {
  DeliveryReportAwaited,
  DeliveryReportClosed,
  DeliveryReportRequired,
  MessageClaimed,
  MessageRefused,
  MessagesBegun,
  MessageSent,
  messageChoice,
  type MessageEvent,
} from './events';
import { lookUpActor } from '../../framework/lookups';
import { commandsIn } from '../../framework/commands-in';

const newMessageId = defineIdKind('message');

/** The id of the stream that records how one notice is sent to one person. */
export const noticeDeliveryId = (noticeId: string, personId: string): string => partId('delivery', noticeId, personId);

/** Defines a command that only a server sends. It goes to the person's stream, or to "main" if it names no person. */
const { command: serverCommand } = commandsIn<MessagesState, MessageEvent, Record<never, never>>({
  stream: ({ association, data }) => {
    const { personId = 'main', noticeId } = data as { readonly personId?: string; readonly noticeId?: string };
    return messagesStream(association, noticeId ? noticeDeliveryId(noticeId, personId) : personId);
  },
  allowed: [systemOnly],
});

export const BeginMessages = serverCommand({
  type: 'BeginMessages',
  description: 'The system begins to send messages.',
  fields: MessagesBegun.schema.properties,
  decide: recordAs('MessagesBegun'),
});

const { messageId: _, ...claimFields } = MessageClaimed.schema.properties;

/**
 * Returns a version mark of the state: a text that changes whenever a server claims or sends a message to the person.
 */
export const sendingMark = ({ last: lastMessage }: MessagesState): string =>
  lastMessage ? `${lastMessage.messageId} ${lastMessage.triedAt} ${lastMessage.isDone}` : 'none';

/**
 * Claims a message for one server. If several servers claim it, only one of them gets an event and sends the message.
 * `seen` is the `sendingMark` that the server saw when it wrote the message. If the mark has changed since, another
 * server has claimed or sent a message. A message that is still unsent keeps its id when it is claimed again.
 */
export const ClaimMessage = serverCommand({
  type: 'ClaimMessage',
  description: 'The system takes over sending a message to a person.',
  fields: { ...claimFields, seen: optional(Type.String({ maxLength: 200 })) },
  decide: ({ id, data: { seen, ...data }, now }, state) => {
    // Another server was faster. Accepting without an event tells this one not to send.
    if (seen !== undefined && seen !== sendingMark(state)) return accept();
    const { last: lastMessage } = state;
    const openMessage = lastMessage && isStillToBeSent(lastMessage, now) ? lastMessage : undefined;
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

const { command: reportCommand } = commandsIn<MessagesState, MessageEvent, Record<never, never>>({
  stream: ({ association }) => messagesStream(association, 'reports'),
  allowed: [systemOnly],
});

export const AwaitDeliveryReport = reportCommand({
  type: 'AwaitDeliveryReport',
  description: 'The system records that a provider will report on a text message.',
  fields: DeliveryReportAwaited.schema.properties,
  decide: recordAs('DeliveryReportAwaited'),
});

/** Only the first server gets an event, and none does once the report is closed. */
export const RequireDeliveryReport = reportCommand({
  type: 'RequireDeliveryReport',
  description: 'The system records that a missing report no longer decides on a text message.',
  fields: DeliveryReportRequired.schema.properties,
  decide: ({ data }, { awaited = [] }) => {
    const isOpen = awaited.some(({ reportId, isRequired }) => reportId === data.reportId && !isRequired);
    return isOpen ? accept({ type: 'DeliveryReportRequired', data }) : accept();
  },
});

/** If several servers learn of a report, only one of them gets an event and replaces a lost message. */
export const CloseDeliveryReport = reportCommand({
  type: 'CloseDeliveryReport',
  description: 'The system records what became of a text message.',
  fields: DeliveryReportClosed.schema.properties,
  decide: ({ data }, { awaited = [] }) => {
    const isAwaited = awaited.some(({ reportId }) => reportId === data.reportId);
    return isAwaited ? accept({ type: 'DeliveryReportClosed', data }) : accept();
  },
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
    const newChoice = { ...state.choice, ...data };
    const isSame = canonicalJson(newChoice) === canonicalJson(state.choice);
    return isSame ? accept() : accept({ type: 'MessagesChosen', data: { personId, ...newChoice } });
  },
});

export const messages: Aggregate<MessagesState, MessageEvent> = {
  category: 'messages',
  initial: noMessages,
  evolve: evolveMessages,
  commands: [
    BeginMessages,
    ClaimMessage,
    RecordMessageSent,
    ChooseMessages,
    RecordMessageRefused,
    AwaitDeliveryReport,
    RequireDeliveryReport,
    CloseDeliveryReport,
  ],
};
