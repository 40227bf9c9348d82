// The events of a login.
import { defineEvent, type EventOf } from '@jointly/kernel';
import { idSchema, personIdSchema } from '../../framework/schemas';

export const IdentityLinked = defineEvent(
  'IdentityLinked',
  'A login was connected to a person. The stream’s id is a keyed hash of the login.',
  { personId: personIdSchema },
);

export const IdentityReleased = defineEvent('IdentityReleased', 'A login was disconnected from its person.', {
  personId: personIdSchema,
});

export const SignedIn = defineEvent(
  'SignedIn',
  'A person signed in with a one-time code. The code can’t be used again.',
  {
    personId: personIdSchema,
    sheetId: idSchema,
    /**
     * The person who approved the sheet of codes. For a code that the owner requested, the person who recorded the
     * owner's login or contact.
     */
    codeFrom: personIdSchema,
  },
);

export type IdentityEvent = EventOf<typeof import('./events')>;
