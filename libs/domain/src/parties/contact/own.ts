// People keep their own telephone number and e-mail address up to date.
import type { Static } from '@sinclair/typebox';
import { accept, defineCommand, optional, ifSet, type CommandId, type PersonId } from '@jointly/kernel';
import { personIsKnown, type PersonLookups } from '../../authority';
import { emailSchema, listSchema, objectSchema, phoneSchema } from '../../framework/schemas';
import { personStream } from '../../framework/streams';
import type { PersonState } from '../../party-states/person/state';
import type { PersonEvent } from '../../party-states/person/events';
import { newContactId } from './commands';
import { contactSchema, type ContactEvent } from '../../party-states/contact/events';
import { lookUpActor } from '../../framework/lookups';

const input = objectSchema({
  phone: optional(phoneSchema, 'Their new telephone number.'),
  email: optional(emailSchema, 'Their new e-mail address.'),
  removes: optional(listSchema(contactSchema, 2), 'What they can’t be reached by any more.'),
});

type ContactChanges = Static<typeof input>;

export const removedContacts = (personId: PersonId, { removes = [] }: ContactChanges): ContactEvent[] =>
  removes.map((contact) => ({ type: 'ContactRemoved', data: { personId, contact } }));

/** Builds one proposal for the telephone number and one for the e-mail address, if the input has them. */
export const proposedContacts = (
  personId: PersonId,
  { phone, email }: ContactChanges,
  command: CommandId,
): ContactEvent[] =>
  Object.entries(ifSet({ phone, email })).map(([field, value]) => ({
    type: 'ContactProposed',
    data: { personId, contactId: newContactId(command), [field]: value },
  }));

/**
 * Removes contacts at once, but only proposes new ones, which an officer must confirm. Otherwise whoever borrows a
 * phone could have its owner's sign-in codes sent elsewhere.
 */
export const ChangeOwnContacts = defineCommand<ContactChanges, PersonState, PersonLookups, PersonEvent>({
  type: 'ChangeOwnContacts',
  description:
    'A person enters their own telephone number or e-mail address. It replaces the old one once an officer has confirmed it. A removal applies at once. It takes two people unless it only removes a contact.',
  stream: ({ association, actor }) => personStream(association, actor),
  lookups: lookUpActor,
  input,
  policies: [personIsKnown],
  decide: ({ id, actor, data }) => accept(...removedContacts(actor, data), ...proposedContacts(actor, data, id)),
});
