// The events and the state of a login: the person whom it belongs to.
import { defineEvent, type EventOf, type PersonId } from '@jointly/kernel';
import { evolveByType } from '../../framework/fold-table';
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

export const identityEvents = [IdentityLinked, IdentityReleased, SignedIn];

export type IdentityEvent = EventOf<typeof identityEvents>;

export interface IdentityState {
  readonly personId?: PersonId;
  /** Only for a login by a one-time code, as in `SignedIn`. */
  readonly codeFrom?: PersonId;
}

export const unlinked: IdentityState = {};

export const evolveIdentity = evolveByType<IdentityState, IdentityEvent>({
  IdentityLinked: (_unlinked, { data: { personId } }) => ({ personId }),
  IdentityReleased: () => unlinked,
  SignedIn: (_unlinked, { data: { personId, codeFrom } }) => ({ personId, codeFrom }),
});
