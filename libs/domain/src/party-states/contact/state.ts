// The telephone number and e-mail address of a person. Sign-in codes are sent there. Somebody who could change one
// alone could sign in as its owner, so each change needs a second person.
import type { Static } from '@sinclair/typebox';
import { orThrow, type Instant, type PersonId, type RecordedEvent } from '@jointly/kernel';
import { contactSchema, type ContactEvent } from './events';
export type Contact = Static<typeof contactSchema>;

interface KnownContact {
  /** The person who recorded it. */
  readonly by: PersonId;
  /** Set once another person has confirmed it. */
  readonly isConfirmed?: true;
  /** When it replaced another one. */
  readonly since?: Instant;
}

interface ProposedContact {
  readonly contactId: string;
  readonly by: PersonId;
  /**
   * Set if the owner entered the contact. It names the officer who recorded the owner's login or code, since that
   * officer could have signed in as the owner and entered the contact.
   */
  readonly signInBy?: PersonId;
}

/** The numbers and addresses themselves are in no state, so that no decision depends on them. */
export interface Contacts {
  readonly known: { readonly [Which in Contact]?: KnownContact };
  /** What waits for another person. */
  readonly proposed: { readonly [Which in Contact]?: ProposedContact };
}

export const noContacts: Contacts = { known: {}, proposed: {} };

/**
 * Builds the events that reject the waiting contacts that the person proposed themselves. This is done when the person
 * is signed out everywhere, since a stranger with their phone may have entered those contacts.
 */
export const ownProposalsRejected = (personId: PersonId, { proposed }: Contacts = noContacts): ContactEvent[] =>
  (['PHONE', 'EMAIL'] as const).flatMap((contact): ContactEvent[] => {
    const proposal = proposed[contact];
    if (proposal?.by !== personId) return [];
    return [{ type: 'ContactRejected', data: { personId, contact, contactId: proposal.contactId } }];
  });

/** Says which of the two an event contains: a telephone number or an e-mail address. */
export const determineContactKind = (data: object): Contact => ('phone' in data ? 'PHONE' : 'EMAIL');

/**
 * The contacts after those in `data` were recorded without a proposal: at a registration, with a request to join, or in
 * a correction by an earlier version of the program.
 */
export const withKnown = ({ known, proposed }: Contacts, data: object, contact: KnownContact): Contacts => ({
  known: { ...known, ...('phone' in data && { PHONE: contact }), ...('email' in data && { EMAIL: contact }) },
  proposed,
});

export function evolveContacts({ known, proposed }: Contacts, event: RecordedEvent<ContactEvent>): Contacts {
  if (event.type === 'ContactProposed') {
    const { data, metadata } = event;
    const { actor: by, command, signInBy } = metadata;
    const isOwnEntry = command === 'ChangeOwnContacts';
    const proposal = { contactId: data.contactId, by, ...(isOwnEntry && signInBy && { signInBy }) };
    return { known, proposed: { ...proposed, [determineContactKind(data)]: proposal } };
  }
  const { contact } = event.data;
  const { [contact]: proposal, ...otherProposals } = proposed;
  if (event.type === 'ContactRejected') return { known, proposed: otherProposals };
  if (event.type === 'ContactRemoved') {
    const { [contact]: _removed, ...otherContacts } = known;
    return { known: otherContacts, proposed: otherProposals };
  }
  // The event is `ContactConfirmed`. Without a `contactId`, it confirms the contact from the person's registration.
  if (event.data.contactId === undefined) {
    const { by } = orThrow(known[contact], 'the registered contact');
    return { known: { ...known, [contact]: { by, isConfirmed: true } }, proposed };
  }
  const { signInBy, by } = orThrow(proposal, 'the proposed contact');
  const confirmedContact = { by: signInBy ?? by, isConfirmed: true, since: event.occurredAt };
  return { known: { ...known, [contact]: confirmedContact }, proposed: otherProposals };
}
