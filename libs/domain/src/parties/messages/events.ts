// The events of the messages to a person.
import { Type } from '@sinclair/typebox';
import { defineEvent, optional, described, type EventOf } from '@jointly/kernel';
import {
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  integerBetween,
  listSchema,
  objectSchema,
  optionalFlag,
  personIdSchema,
} from '../../framework/schemas';
import { contactSchema } from '../../party-states/contact/events';

/** The most tasks that one message can be about. */
export const mostInMessage = 100;

export const MessagesBegun = defineEvent(
  'MessagesBegun',
  'From now on, people get messages about their tasks. No message is sent about tasks that waited before.',
  /** `log` identifies the log and the number of its restores from a backup. After a restore, messages begin again. */
  { log: idSchema },
);

/** Set if the message carries an officer's notice. Its events then have a stream of their own. */
const noticeId = optional(idSchema);

export const MessageClaimed = defineEvent(
  'MessageClaimed',
  'A server took over sending a message to a person or a supplier. No other server sends it.',
  {
    /** The receiver, which can also be a supplier. */
    personId: personIdSchema,
    /** The message is also sent under this id. A message that is sent again keeps its id. */
    messageId: idSchema,
    /** The tasks that wait for the person, each with its subject, its mutation, for whom it is, and its deadline. */
    about: listSchema(Type.String({ maxLength: 400 }), mostInMessage),
    /** Set if nothing is sent, because the tasks waited before messages began. */
    isOld: optionalFlag(),
    /** The short link of a text message: a keyed hash of its random code, and the page that it opens. */
    link: optional(objectSchema({ code: Type.String({ maxLength: 16 }), path: Type.String({ maxLength: 400 }) })),
    noticeId,
  },
);

const handedOver = { personId: personIdSchema, messageId: idSchema, channel: contactSchema };

export const MessageSent = defineEvent('MessageSent', 'The mail server or the message hook accepted a message.', {
  ...handedOver,
  noticeId,
});

export const MessageRefused = defineEvent(
  'MessageRefused',
  'The mail server or the message hook said that the person’s address does not exist.',
  {
    ...handedOver,
    /**
     * Set if the address really does not exist. Without it, only this message has failed.
     */
    isFinal: optionalFlag(),
  },
);

const keySchema = Type.String({ maxLength: 400 });

/** The provider's id of a message. If knowing it is enough to post a report, this is a keyed hash of it. */
const reportId = Type.String({ maxLength: 100 });

export const DeliveryReportAwaited = defineEvent(
  'DeliveryReportAwaited',
  'A provider accepted a text message, and will report whether it arrives.',
  {
    reportId,
    personId: personIdSchema,
    messageId: idSchema,
    /** The orders by phone that the message tells of. */
    phoneOrders: optional(
      listSchema(
        objectSchema({ roundId: idSchema, wordId: idSchema, enterpriseId: enterpriseIdSchema }),
        mostInMessage,
      ),
    ),
    /** The same message has also gone by e-mail, so its loss needs no replacement. */
    isMailed: optionalFlag(),
    // One of the next four fields says what the message was about, so that any server can write it again.
    topics: optional(listSchema(keySchema, mostInMessage)),
    noticeId,
    tender: optional(objectSchema({ purchaseId: idSchema, key: keySchema, movedTo: optional(instantSchema) })),
    signIn: optional(objectSchema({ sheetKey: optional(keySchema) })),
  },
);

export const DeliveryReportRequired = defineEvent(
  'DeliveryReportRequired',
  'From now on, only a report can change whether a text message counts as delivered.',
  { reportId },
);

export const DeliveryReportClosed = defineEvent(
  'DeliveryReportClosed',
  'A provider reported that a text message has arrived or is lost, or gave no report in time.',
  {
    reportId,
    hasArrived: optionalFlag(),
    /** The reason has no telephone number or other personal data. */
    loss: optional(objectSchema({ reason: Type.String({ maxLength: 1_000 }), isAboutRecipient: Type.Boolean() })),
  },
);

/** What a person can choose about messages. */
export const messageChoice = {
  stopped: described(listSchema(contactSchema, 2), 'The ways on which they want no messages.'),
  hour: optional(integerBetween(7, 20), 'The hour of the daily message, by the association’s clocks; 8 if absent.'),
  language: optional(Type.String({ pattern: '^[a-z]{2}$' }), 'Their language; the association’s if absent.'),
};

export const MessagesChosen = defineEvent(
  'MessagesChosen',
  'A person chose how messages reach them, at which hour, and in which language.',
  { personId: personIdSchema, ...messageChoice },
);
export type MessageEvent = EventOf<typeof import('./events')>;
