// The events and the state of a person: their login and their contacts.
import {
  defineEvent,
  optional,
  personal,
  type EventOf,
  type RecordedEvent,
  type Instant,
  type PersonId,
} from '@jointly/kernel';
import { evolveByType } from '../../framework/fold-table';
import { emailSchema, keyedHashSchema, nameSchema, personIdSchema, phoneSchema } from '../../framework/schemas';
import {
  contactEvents,
  evolveContacts,
  noContacts,
  recordedAlone,
  type Contact,
  type ContactEvent,
  type Contacts,
} from '../contact/state';
import type { EntryEvent } from '../entry/events';
import { sealedPersonDetails } from './details';

export const PersonRegistered = defineEvent(
  'PersonRegistered',
  'A person who acts for a party was entered, with encrypted name and contact details.',
  {
    personId: personIdSchema,
    name: personal(nameSchema, 'personId'),
    phone: optional(personal(phoneSchema, 'personId')),
    email: optional(personal(emailSchema, 'personId')),
    ...sealedPersonDetails('personId'),
    /** The login as a keyed hash; absent if the person does not sign in. */
    identity: optional(keyedHashSchema),
  },
);

/** `formerly` is the old login. A process releases it, so that its owner can use it. */
export const LoginConfirmed = defineEvent(
  'LoginConfirmed',
  'Another person confirmed the correction of a login. The person can only sign in with the new one.',
  { personId: personIdSchema, identity: keyedHashSchema, formerly: optional(keyedHashSchema) },
);

export const SignedOutEverywhere = defineEvent(
  'SignedOutEverywhere',
  'A person was signed out on every device on which they had signed in with a code.',
  { personId: personIdSchema },
);

export const personEvents = [PersonRegistered, LoginConfirmed, SignedOutEverywhere, ...contactEvents];

export type PersonEvent = EventOf<typeof personEvents> | EntryEvent;

/** A login as a keyed hash, and the person who recorded it. */
export interface Login {
  readonly identity: string;
  readonly by: PersonId;
}

/** Names, telephone numbers and e-mail addresses are in no state, so that no decision depends on them. */
export interface PersonState {
  readonly status: 'ABSENT' | 'REGISTERED' | 'ERASED';
  /** Sessions that began by a code before this time have ended. */
  readonly signedOutAt?: Instant;
  /** The only login of the person, except one-time codes; absent if the person does not sign in. */
  readonly login?: Login;
  /** A corrected login that another person still has to confirm. */
  readonly corrected?: Login;
  /**
   * Who recorded the telephone number and the e-mail address, and whether another person confirmed them. Absent for
   * somebody who has neither.
   */
  readonly contacts?: Contacts;
}

/**
 * Whether another person confirmed the telephone number or e-mail address that the person has now. Only then may a code
 * that is sent there sign them in. A change that still waits for confirmation does not count.
 */
export const isContactConfirmed = ({ contacts }: PersonState, contact: Contact): boolean =>
  contacts?.known[contact]?.isConfirmed === true;

export const noPerson: PersonState = { status: 'ABSENT' };

const hasContact = (data: object): boolean => 'phone' in data || 'email' in data;

const withContacts = (person: PersonState, event: RecordedEvent<ContactEvent>) => ({
  ...person,
  contacts: evolveContacts(person.contacts ?? noContacts, event),
});

export const evolvePerson = evolveByType<PersonState, PersonEvent>({
  PersonRegistered: {
    creates: ({ data, metadata: { actor: by } }) => ({
      status: 'REGISTERED',
      ...(data.identity !== undefined && { login: { identity: data.identity, by } }),
      ...(hasContact(data) && { contacts: recordedAlone(noContacts, data, by) }),
    }),
  },
  EntryCorrected: (person, { data, metadata: { actor: by } }) => ({
    ...person,
    ...(data.identity !== undefined && { corrected: { identity: data.identity, by } }),
    // Only corrections by an earlier version contain contacts. Now a correction makes a `ContactProposed` event.
    ...(hasContact(data) && { contacts: recordedAlone(person.contacts ?? noContacts, data, by) }),
  }),
  LoginConfirmed: ({ corrected, ...person }) => ({ ...person, login: corrected! }),
  EntryErased: () => ({ status: 'ERASED' }),
  SignedOutEverywhere: (person, { occurredAt: signedOutAt }) => ({ ...person, signedOutAt }),
  ContactProposed: withContacts,
  ContactConfirmed: withContacts,
  ContactRejected: withContacts,
  ContactRemoved: withContacts,
});
