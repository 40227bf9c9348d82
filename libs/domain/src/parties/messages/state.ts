// The messages that a person got, and how the person wants to get them.
import { Type, type Static, type TObject } from '@sinclair/typebox';
import { days, defineEvent, ifSet, later, optional, described, type EventOf, type Instant } from '@jointly/kernel';
import { evolveByType } from '../../framework/fold-table';
import { idSchema, objectSchema, personIdSchema } from '../../framework/schemas';
import { contactSchema, type Contact } from '../contact/state';

/** The most tasks that one message can be about. */
export const mostInMessage = 100;

export const MessagesBegun = defineEvent(
  'MessagesBegun',
  'From now on, people get messages about their tasks. No message is sent about tasks that waited before.',
  /** The log, and how often it was restored: after a restore, messages begin again. */
  { log: idSchema },
);

export const MessageClaimed = defineEvent(
  'MessageClaimed',
  'A server took over sending a message to a person or a supplier. No other server sends it.',
  {
    /** The receiver, which can also be a supplier. */
    personId: personIdSchema,
    /** Also the id under which the message is sent. A message that is sent again keeps it. */
    messageId: idSchema,
    /** The tasks that wait for the person, each with its subject, its mutation, for whom it is, and its deadline. */
    about: Type.Array(Type.String({ maxLength: 400 }), { maxItems: mostInMessage }),
    /** Set if nothing is sent, because the tasks waited before messages began. */
    isOld: optional(Type.Literal(true)),
    /** The short link of a text message: a keyed hash of its random code, and the page that it opens. */
    link: optional(objectSchema({ code: Type.String({ maxLength: 16 }), path: Type.String({ maxLength: 400 }) })),
  },
);

export const MessageSent = defineEvent('MessageSent', 'The mail server or the message hook accepted a message.', {
  personId: personIdSchema,
  messageId: idSchema,
  channel: contactSchema,
});

export const MessageRefused = defineEvent(
  'MessageRefused',
  'The mail server or the message hook said that the person’s address does not exist.',
  {
    ...MessageSent.schema.properties,
    /** Absent in earlier versions, which also recorded a fault of the mail server in this way. */
    isFinal: optional(Type.Literal(true)),
  },
);

/** What a person can choose about messages. */
export const messageChoice = {
  stopped: described(Type.Array(contactSchema, { maxItems: 2 }), 'The ways on which they want no messages.'),
  hour: optional(
    Type.Integer({ minimum: 7, maximum: 20 }),
    'The hour of the daily message, by the association’s clocks; 8 if absent.',
  ),
  language: optional(Type.String({ pattern: '^[a-z]{2}$' }), 'Their language; the association’s if absent.'),
};

export const MessagesChosen = defineEvent(
  'MessagesChosen',
  'A person chose how messages reach them, at which hour, and in which language.',
  { personId: personIdSchema, ...messageChoice },
);

export const messageEvents = [MessagesBegun, MessageClaimed, MessageSent, MessageRefused, MessagesChosen];
export type MessageEvent = EventOf<typeof messageEvents>;

/** The newest message to a person. */
export interface Message {
  readonly messageId: string;
  readonly about: readonly string[];
  /** When a server first tried to send it, and when one tried last. */
  readonly since: Instant;
  readonly triedAt: Instant;
  /** Whether nothing has to be sent any more. */
  readonly isDone: boolean;
  /** Set if the address does not exist. */
  readonly isRefused?: true;
  /** Set if nothing had to be sent, because the tasks waited before messages began. */
  readonly isOld: boolean;
}

export interface MessagesState {
  /** The log for which messages have begun, only in the state of the installation. */
  readonly begun?: string;
  readonly last?: Message;
  /** While `last` is not done: the newest message that is. */
  readonly lastDone?: Message;
  /** When it became known that a contact does not exist. */
  readonly refusedAt?: { readonly [Which in Contact]?: Instant };
  /** The short links of the newest text messages. */
  readonly links?: readonly { readonly code: string; readonly path: string }[];
  readonly choice: Static<TObject<typeof messageChoice>>;
}

export const noMessages: MessagesState = { choice: { stopped: [] } };

/** A message that can't be delivered is given up after this time. */
const deliveryPeriod = days(1);

/** Whether a message is still to be sent. */
export const isOpen = ({ isDone, since }: Message, now: Instant): boolean =>
  !isDone && now < later(since, deliveryPeriod);

/** When a message that was not sent may be tried again: after 1, 4, 16 minutes and so on. */
export const nextTry = ({ since, triedAt }: Message): Instant =>
  later(triedAt, Math.max(60_000, 3 * (Date.parse(triedAt) - Date.parse(since))));

/** The newest message that reached the person, or that did not have to be sent. */
export const lastTold = ({ last, lastDone }: MessagesState): Message | undefined => (last?.isDone ? last : lastDone);

/** Older short links open the home page. */
const linksKept = 30;

export const evolveMessages = evolveByType<MessagesState, MessageEvent>({
  MessagesBegun: (state, { data: { log: begun } }) => ({ ...state, begun }),
  MessageClaimed: (state, { data: { messageId, about, isOld = false, link }, occurredAt: triedAt }) => {
    const { last, links = [] } = state;
    const lastDone = lastTold(state);
    const since = last?.messageId === messageId ? last.since : triedAt;
    return {
      ...state,
      last: { messageId, about, since, triedAt, isDone: isOld, isOld },
      ...ifSet({ lastDone }),
      ...(link && { links: [link, ...links].slice(0, linksKept) }),
    };
  },
  MessageSent: ({ last, lastDone: _, ...state }) => ({ ...state, last: { ...last!, isDone: true } }),
  MessageRefused: ({ last, ...state }, { data: { channel, isFinal }, occurredAt }) => ({
    ...state,
    last: { ...last!, isRefused: true },
    ...(isFinal && { refusedAt: { ...state.refusedAt, [channel]: occurredAt } }),
  }),
  MessagesChosen: (state, { data: { personId: _, ...choice } }) => ({ ...state, choice }),
});
