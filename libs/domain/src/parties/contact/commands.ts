// A second person confirms or rejects the telephone numbers and e-mail addresses to which sign-in codes are sent.
import { accept, defineIdKind, described, recordAs, type Policy } from '@jointly/kernel';
import { requiresOffice, type AssociationLookups } from '../../authority';
import { noSuch, refusal } from '../../framework/refusals';
import { idSchema, personIdSchema, type FieldValues } from '../../framework/schemas';
import type { PersonState } from '../../party-states/person/state';
import type { Contact } from '../../party-states/contact/state';
import { contactSchema } from '../../party-states/contact/events';
import { personCommand, personApproval } from '../person/define';

/** Derives the id of a proposed telephone number or e-mail address from the id of the command that proposes it. */
export const newContactId = defineIdKind('contact');

const thisContactFields = {
  personId: personIdSchema,
  contact: described(contactSchema, 'Which of the two.'),
  contactId: described(idSchema, 'What was proposed.'),
};
type Decision = FieldValues<typeof thisContactFields>;

/**
 * Refuses an officer who recorded the person's login, if the new contact was entered under that login. The officer
 * could have signed in with it, and entered the contact in the person's name.
 * `signInBy` is whoever recorded the login or the code with which the person was signed in at that time.
 */
const deciderDidNotRecordLogin: Policy<Decision, PersonState, AssociationLookups> = (
  { actor, data },
  { contacts, login },
) => {
  const recordedLogin = contacts?.proposed[data.contact]?.signInBy === actor && login?.by === actor;
  return recordedLogin ? refusal('SAME_PERSON') : undefined;
};

export const [ConfirmContact, RejectContact] = personApproval({
  rules: [requiresOffice],
  fields: thisContactFields,
  findProposal: ({ contacts }, data) => {
    const proposed = contacts?.proposed[data.contact];
    return proposed?.contactId === data.contactId ? proposed : noSuch('proposal');
  },
  approve: {
    type: 'ConfirmContact',
    description:
      'Another person confirms a new telephone number or e-mail address. Sign-in codes go there from now on.',
    rules: [deciderDidNotRecordLogin],
    decide: recordAs('ContactConfirmed'),
  },
  reject: {
    type: 'RejectContact',
    description: 'Another person rejects a new telephone number or e-mail address. The previous one stays.',
    decide: recordAs('ContactRejected'),
  },
});

const contactKinds = Object.keys(contactSchema.words) as Contact[];

export const ConfirmFirstContacts = personCommand({
  type: 'ConfirmFirstContacts',
  description:
    'The person who confirms a role or a mandate also confirms the telephone number and the e-mail address with which its holder was entered. It takes two people.',
  fields: { personId: personIdSchema },
  rules: [requiresOffice],
  decide: ({ actor, data: { personId } }, { contacts }) => {
    const confirmable = contactKinds.filter((contact) => {
      const recorded = contacts?.known[contact];
      return recorded && !recorded.isConfirmed && recorded.by !== actor;
    });
    return accept(
      ...confirmable.map((contact) => ({ type: 'ContactConfirmed' as const, data: { personId, contact } })),
    );
  },
});
