// Connects logins with people. `identity` is the keyed hash of a login. Each login has a stream of its own, which says
// whose login it is. A one-time code counts as a login too, and is issued on a "sheet" of codes.
import type { Static } from '@sinclair/typebox';
import {
  accept,
  defineCommand,
  described,
  orThrow,
  refuse,
  type Aggregate,
  type Command,
  type EventOf,
  type Policy,
  type StreamState,
} from '@jointly/kernel';
import { lookUpPerson } from '../../framework/lookups';
import { personIsKnown, type PersonLookups } from '../../authority';
import { refusal } from '../../framework/refusals';
import { idSchema, keyedHashSchema, personIdSchema, objectSchema } from '../../framework/schemas';
import { defineProcessManager } from '../../framework/process-manager';
import { identityStream, personStream, signInStream } from '../../framework/streams';
import {
  hasValidCodes,
  isCodeStillUsable,
  sheetAfterLoss,
  sheetAfterRequest,
  type SignInSheet,
  type SignInState,
} from '../sign-in/state';
import type { LoginConfirmed } from '../../party-states/person/events';
import { evolveIdentity, unlinked, type IdentityState } from './state';
import type { IdentityEvent } from './events';

const input = objectSchema({
  identity: described(keyedHashSchema, 'The keyed hash of the login’s issuer and subject.'),
  personId: personIdSchema,
});

/**
 * Brings the login's stream in line with the person's record: it links the login if the record names it, and releases
 * the login if the record names it no longer. A login can belong to another person only after it was released.
 * Only the system sends this command, so no permission is checked.
 */
export const LinkIdentity = defineCommand<Static<typeof input>, IdentityState, PersonLookups, IdentityEvent>({
  type: 'LinkIdentity',
  description:
    'The system connects a login to the person that it is recorded for, and disconnects it from anybody else.',
  stream: ({ association, data }) => identityStream(association, data.identity),
  lookups: lookUpPerson,
  input,
  policies: [],
  decide: ({ data: { identity, personId } }, login, { person }) => {
    const isPersonsLogin = person.state.login?.identity === identity;
    const isLinkedToPerson = login.personId === personId;
    if (isLinkedToPerson) return isPersonsLogin ? accept() : accept({ type: 'IdentityReleased', data: { personId } });
    if (!isPersonsLogin) return accept();
    return login.personId === undefined
      ? accept({ type: 'IdentityLinked', data: { personId } })
      : refuse(refusal('IDENTITY_TAKEN'));
  },
});

/**
 * Sends `LinkIdentity` twice when a corrected login is confirmed. The first command releases the old login
 * (`formerly`), and the second links the new one. Without an old login both commands are the same, and the second
 * changes nothing.
 */
export const loginProcess = defineProcessManager<EventOf<typeof LoginConfirmed>>('logins', {
  LoginConfirmed: ({ data: { personId, identity, formerly = identity } }) =>
    [formerly, identity].map((login) => ({ type: 'LinkIdentity', data: { identity: login, personId } })),
});

const signInInput = objectSchema({ ...input.properties, sheetId: described(idSchema, 'The sheet with the code.') });
type SigningIn = Static<typeof signInInput>;
type SheetsLookups = PersonLookups & { readonly signIn: StreamState<SignInState> };

/**
 * Finds the sheet with the person's code. The codes after a lost phone and after a request to join are stored with the
 * person, not with the sheets.
 */
const findSheet = ({ data, now }: Command<SigningIn>, { signIn, person }: SheetsLookups): SignInSheet | undefined =>
  [
    ...signIn.state.sheets,
    ...sheetAfterLoss(data.personId, person.state, now),
    ...sheetAfterRequest(data.personId, person.state),
  ].find(({ sheetId, personIds }) => sheetId === data.sheetId && personIds.includes(data.personId));

const codeIsValid: Policy<SigningIn, IdentityState, SheetsLookups> = (command, _login, known) => {
  const sheet = findSheet(command, known);
  const isValid = sheet && hasValidCodes(sheet, command.now) && isCodeStillUsable(sheet, known.person.state);
  return isValid ? undefined : refusal('CODE_NOT_GOOD');
};

/** The installation sends this command after somebody has entered a valid code. Each code is a login of its own. */
export const SignIn = defineCommand<SigningIn, IdentityState, SheetsLookups, IdentityEvent>({
  type: 'SignIn',
  description: 'A person signs in by a one-time code. One person is enough: it is their own affair.',
  stream: ({ association, data }) => identityStream(association, data.identity),
  lookups: ({ association, data }) => ({
    signIn: signInStream(association),
    person: personStream(association, data.personId),
  }),
  input: signInInput,
  policies: [codeIsValid, personIsKnown],
  decide: (command, login, known) => {
    if (login.personId !== undefined) return refuse(refusal('CODE_USED'));
    const { personId, sheetId } = command.data;
    const { by: codeFrom } = orThrow(findSheet(command, known)?.handedOut, 'the handed-out sheet of the code');
    return accept({ type: 'SignedIn', data: { personId, sheetId, codeFrom } });
  },
});

export const identity: Aggregate<IdentityState, IdentityEvent> = {
  category: 'identity',
  initial: unlinked,
  evolve: evolveIdentity,
  commands: [LinkIdentity, SignIn],
};
