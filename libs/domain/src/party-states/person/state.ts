// The state of a person: their login and their contacts.
import { ifSet, orThrow, type Instant, type PersonId, type RecordedEvent } from '@jointly/kernel';
import { evolveByType } from '../../framework/fold-table';
import { evolveContacts, noContacts, withKnown, type Contact, type Contacts } from '../contact/state';
import { correctionFolds, type HasCorrections } from '../entry/corrections';
import type { LostPhone } from '../lost-phone/state';
import type { ContactEvent } from '../contact/events';
import { joinFolds, type MayBeDuplicate } from '../duplicates/state';
import type { PersonEvent } from './events';

/** A login as a keyed hash, and the person who recorded it. */
interface Login {
  readonly identity: string;
  readonly by: PersonId;
  /** Set only by `LoginConfirmed`, after a correction. Confirming the person's role or mandate does not set it. */
  readonly isConfirmed?: true;
}

/** A session that began with a code from another session of the person. */
interface AddedDevice {
  readonly sessionId: string;
  readonly fromSessionId: string;
  readonly addedAt: Instant;
}

/** Names, telephone numbers and e-mail addresses are in no state, so that no decision depends on them. */
export interface PersonState extends HasCorrections, MayBeDuplicate {
  readonly status: 'ABSENT' | 'REGISTERED' | 'ERASED';
  /** Sessions that began by a code before this time have ended. */
  readonly signedOutAt?: Instant;
  /** The sessions that were ended one by one since then. */
  readonly endedSessions?: readonly string[];
  /** The devices that were added since then, the oldest first. */
  readonly addedDevices?: readonly AddedDevice[];
  /** The newest request to join for which two officers let the person sign in. `by` is the second of them. */
  readonly letIn?: {
    readonly mandateId: string;
    readonly recordedBy: PersonId;
    readonly by: PersonId;
    readonly at: Instant;
  };
  /** Tokens that were issued up to this real time are refused. */
  readonly tokensEndedAt?: Instant;
  /** The last report of a lost phone, unless it was cancelled. */
  readonly lostPhone?: LostPhone;
  /** When two people last said that the phone is lost. Contacts from before then get no codes. */
  readonly contactsLostAt?: Instant;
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
 * that is sent there sign them in. A change that still waits for confirmation does not count, and neither does a
 * contact from before the loss of the phone.
 */
export function isContactConfirmed({ contacts, contactsLostAt }: PersonState, contact: Contact): boolean {
  const { isConfirmed, since } = contacts?.known[contact] ?? {};
  if (!isConfirmed) return false;
  if (contactsLostAt === undefined) return true;
  const wasReplacedAfterLoss = since !== undefined && since > contactsLostAt;
  return wasReplacedAfterLoss;
}

/** Whether a session that began by a code is over: it was ended, or the person was erased or joined to another. */
export function hasSessionEnded(
  { status, signedOutAt, endedSessions = [], join }: PersonState,
  { id, since }: { readonly id: string; readonly since: Instant },
): boolean {
  if (status !== 'REGISTERED' || join?.isConfirmed) return true;
  const wasSignedOutEverywhere = signedOutAt !== undefined && signedOutAt >= since;
  return wasSignedOutEverywhere || endedSessions.includes(id);
}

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
      ...(hasContact(data) && { contacts: withKnown(noContacts, data, { by }) }),
    }),
  },
  EntryCorrected: (person, { data, metadata: { actor: by } }) => ({
    ...person,
    ...(data.identity !== undefined && { corrected: { identity: data.identity, by } }),
    // Only corrections by an earlier version contain contacts. This version records `ContactProposed` instead.
    ...(hasContact(data) && { contacts: withKnown(person.contacts ?? noContacts, data, { by }) }),
  }),
  LoginConfirmed: ({ corrected, ...person }) => ({
    ...person,
    login: { ...orThrow(corrected, 'the corrected login'), isConfirmed: true as const },
  }),
  LoginRejected: ({ corrected: _, ...person }) => person,
  EntryErased: () => ({ status: 'ERASED' }),
  SignedOutEverywhere: (
    { endedSessions: _, addedDevices: _added, ...person },
    { data, metadata, occurredAt: signedOutAt },
  ) => {
    // Tokens carry the real time. In a demo or a test the log's clock is set by hand, so `realTime` is used there.
    const tokensEndedAt = metadata.clock === 'wall' ? signedOutAt : data.realTime;
    return { ...person, signedOutAt, ...ifSet({ tokensEndedAt }) };
  },
  SessionEnded: (person, { data }) => ({ ...person, endedSessions: [...(person.endedSessions ?? []), data.sessionId] }),
  DeviceAdded: (person, { data: { sessionId, fromSessionId }, occurredAt: addedAt }) => ({
    ...person,
    addedDevices: [...(person.addedDevices ?? []), { sessionId, fromSessionId, addedAt }],
  }),
  PersonLetIn: (person, { data, metadata: { actor: by }, occurredAt: at }) => {
    const { mandateId, recordedBy } = data;
    const confirmed = { by: recordedBy, isConfirmed: true as const, since: at };
    const contactsField = hasContact(data) && { contacts: withKnown(person.contacts ?? noContacts, data, confirmed) };
    return { ...person, letIn: { mandateId, recordedBy, by, at }, ...contactsField };
  },
  LostPhoneReported: (person, { data: { reportId }, metadata, occurredAt: reportedAt }) => ({
    ...person,
    lostPhone: { reportId, reportedBy: metadata.actor, reportedAt },
  }),
  LostPhoneConfirmed: (person, { metadata: { actor: by }, occurredAt: at }) => ({
    ...person,
    lostPhone: { ...orThrow(person.lostPhone, 'the report of the lost phone'), confirmed: { by, at } },
    contactsLostAt: at,
  }),
  // Cancelling a confirmed report also removes `contactsLostAt`. If the cancelled report was unconfirmed,
  // `contactsLostAt` comes from an earlier report, and stays.
  LostPhoneCancelled: ({ lostPhone, contactsLostAt, ...person }) =>
    contactsLostAt && !lostPhone?.confirmed ? { ...person, contactsLostAt } : person,
  ...correctionFolds,
  ...joinFolds,
  ContactProposed: withContacts,
  ContactConfirmed: withContacts,
  ContactRejected: withContacts,
  ContactRemoved: withContacts,
});
