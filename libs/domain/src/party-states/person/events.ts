// The events of a person.
import { Type } from '@sinclair/typebox';
import { defineEvent, optional, personal, type EventOf } from '@jointly/kernel';
import {
  recordedEmailSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  keyedHashSchema,
  nameSchema,
  personIdSchema,
  phoneSchema,
} from '../../framework/schemas';
import type { JoinEvent } from '../duplicates/events';
import type { CorrectionEvent } from '../entry/corrections';
import type { EntryEvent } from '../entry/events';
import type { ContactEvent } from '../contact/events';
import type { LostPhoneEvent } from '../lost-phone/events';
import { sealedPersonDetails } from './details';

export const PersonRegistered = defineEvent(
  'PersonRegistered',
  'A person who acts for a party was entered, with encrypted name and contact details.',
  {
    personId: personIdSchema,
    name: personal(nameSchema, 'personId'),
    phone: optional(personal(phoneSchema, 'personId')),
    email: optional(personal(recordedEmailSchema, 'personId')),
    ...sealedPersonDetails('personId'),
    /** The login as a keyed hash; absent if the person does not sign in. */
    identity: optional(keyedHashSchema),
  },
);

/** `formerly` is the old login. A process releases it, since it may really be another person's login. */
export const LoginConfirmed = defineEvent(
  'LoginConfirmed',
  'Another person confirmed the correction of a login. The person can only sign in with the new one.',
  { personId: personIdSchema, identity: keyedHashSchema, formerly: optional(keyedHashSchema) },
);

export const LoginRejected = defineEvent(
  'LoginRejected',
  'The correction of a login was rejected or withdrawn. The person signs in as before.',
  { personId: personIdSchema },
);

export const SignedOutEverywhere = defineEvent(
  'SignedOutEverywhere',
  'A person was signed out on every device. Their earlier sessions, tokens and codes are not valid any more.',
  {
    personId: personIdSchema,
    /** Only where the log's clock is set by hand, since tokens are issued by the real time. */
    realTime: optional(instantSchema),
  },
);

export const SessionEnded = defineEvent('SessionEnded', 'A person was signed out in one browser or app.', {
  personId: personIdSchema,
  sessionId: idSchema,
  /** Set if a refresh token was sent again after its successor had been used, so that two parties had it. */
  wasCopied: optional(Type.Boolean()),
});

export const DeviceAdded = defineEvent('DeviceAdded', 'A person signed in with a code from another of their devices.', {
  personId: personIdSchema,
  sessionId: idSchema,
  /** The session that asked for the code. */
  fromSessionId: idSchema,
});

export const PersonLetIn = defineEvent(
  'PersonLetIn',
  'A second officer checked the number of a person who asked to join. The browser or app that asked can sign in once, and sign-in codes go to the contacts that the person typed.',
  {
    personId: personIdSchema,
    enterpriseId: enterpriseIdSchema,
    /** The mandate that the person asked for. */
    mandateId: idSchema,
    /** The coordinator who passed the request on. */
    recordedBy: personIdSchema,
    phone: optional(personal(phoneSchema, 'personId')),
    email: optional(personal(recordedEmailSchema, 'personId')),
    /** Set if the person was entered with another number or address. */
    replacesContact: optional(Type.Boolean()),
  },
);

export type PersonEvent =
  | EventOf<typeof import('./events')>
  | ContactEvent
  | LostPhoneEvent
  | EntryEvent
  | CorrectionEvent
  | JoinEvent;
