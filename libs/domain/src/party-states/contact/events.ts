// The events of a person's telephone number and e-mail address.
import { defineEvent, optional, personal, described, enumSchema, type EventOf } from '@jointly/kernel';
import { recordedEmailSchema, idSchema, personIdSchema, phoneSchema } from '../../framework/schemas';
import { listedAsAbout } from '../../parts/edited-rows';

export const contactSchema = enumSchema('Contact', 'A way to reach a person.', {
  PHONE: 'The telephone number.',
  EMAIL: 'The e-mail address.',
});

const contactField = described(contactSchema, 'Which of the two.');

export const ContactProposed = defineEvent(
  'ContactProposed',
  'A person or a coordinator entered another telephone number or e-mail address for the person. It applies once another person has confirmed it.',
  {
    personId: personIdSchema,
    contactId: idSchema,
    phone: optional(personal(phoneSchema, 'personId')),
    email: optional(personal(recordedEmailSchema, 'personId')),
    listedAs: listedAsAbout('personId'),
  },
);

export const ContactConfirmed = defineEvent(
  'ContactConfirmed',
  'Another person confirmed a person’s telephone number or e-mail address.',
  {
    personId: personIdSchema,
    contact: contactField,
    /**
     * The proposal that was confirmed. Absent for a contact from the person's registration, which is confirmed together
     * with their role or mandate.
     */
    contactId: optional(idSchema),
  },
);

export const ContactRejected = defineEvent(
  'ContactRejected',
  'Another person rejected a proposed telephone number or e-mail address, or its owner entered it and was then signed out everywhere. The previous one stays.',
  { personId: personIdSchema, contact: contactField, contactId: idSchema },
);

export const ContactRemoved = defineEvent(
  'ContactRemoved',
  'A person or a coordinator removed the person’s telephone number or e-mail address. No codes are sent there any more.',
  { personId: personIdSchema, contact: contactField },
);
export type ContactEvent = EventOf<typeof import('./events')>;
