// People keep their own telephone number and e-mail address up to date.
import { Type, type Static } from '@sinclair/typebox';
import { accept, defineCommand, optional } from '@jointly/kernel';
import { personIsKnown, type PersonLookups } from '../../authority';
import { emailSchema, objectSchema, phoneSchema } from '../../framework/schemas';
import { personStream } from '../../framework/streams';
import type { PersonState } from '../person/state';
import type { PersonEvent } from '../person/events';
import { newContactId } from './commands';
import { contactSchema } from './events';

const input = objectSchema({
  phone: optional(phoneSchema, 'Their new telephone number.'),
  email: optional(emailSchema, 'Their new e-mail address.'),
  removes: optional(Type.Array(contactSchema, { maxItems: 2 }), 'What they can’t be reached by any more.'),
});

/** An officer confirms a new contact. Otherwise whoever borrows a phone could have its owner's codes sent elsewhere. */
export const ChangeOwnContacts = defineCommand<Static<typeof input>, PersonState, PersonLookups, PersonEvent>({
  type: 'ChangeOwnContacts',
  description:
    'A person enters their own telephone number or e-mail address. It replaces the old one once an officer has confirmed it. A removal applies at once.',
  stream: ({ association, actor }) => personStream(association, actor),
  lookups: ({ association, actor }) => ({ person: personStream(association, actor) }),
  input,
  policies: [personIsKnown],
  decide: ({ id, actor: personId, data: { phone, email, removes = [] } }) => {
    const contacts = [phone !== undefined && { phone }, email !== undefined && { email }].filter(
      (one) => one !== false,
    );
    const proposed = { personId, contactId: newContactId(id) };
    return accept<PersonEvent>(
      ...removes.map((contact) => ({ type: 'ContactRemoved' as const, data: { personId, contact } })),
      ...contacts.map((contact) => ({ type: 'ContactProposed' as const, data: { ...proposed, ...contact } })),
    );
  },
});
