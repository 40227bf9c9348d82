// The events of the codes with which people sign in.
import { Type } from '@sinclair/typebox';
import { defineEvent, optional, type EventOf } from '@jointly/kernel';
import { idSchema, instantSchema, nonEmptyListSchema, personIdSchema } from '../../framework/schemas';
import { contactSchema } from '../../party-states/contact/events';

/** The largest number of people on one sheet. */
export const mostOnSheet = 200;

export const SignInSheetPrepared = defineEvent(
  'SignInSheetPrepared',
  'A coordinator prepared a sheet of one-time codes for people to sign in with. Nobody has the codes yet.',
  {
    sheetId: idSchema,
    personIds: nonEmptyListSchema(personIdSchema, mostOnSheet),
    /** The end of the meeting that the codes are for. */
    expiresAt: optional(instantSchema),
  },
);

export const SignInSheetApproved = defineEvent(
  'SignInSheetApproved',
  'Another person approved the sheet. This person hands out one half of each code, and the person who prepared it the other half.',
  { sheetId: idSchema, expiresAt: instantSchema },
);

export const SignInSheetRejected = defineEvent(
  'SignInSheetRejected',
  'Another person rejected the sheet, so its codes are not valid.',
  { sheetId: idSchema },
);

export const OwnSignInCodeGiven = defineEvent(
  'OwnSignInCodeGiven',
  'A person got a one-time code to open the console: with a token of their own, or sent to their telephone or e-mail address.',
  {
    sheetId: idSchema,
    personId: personIdSchema,
    /** The person who recorded the owner's login or contact. A session by this code depends on that person too. */
    codeFrom: personIdSchema,
    expiresAt: instantSchema,
    /** Where the code was sent; absent for a code that was requested with a token. */
    sentTo: optional(contactSchema),
  },
);

export const DeviceCodeGiven = defineEvent(
  'DeviceCodeGiven',
  'A person who was signed in got a one-time code for another device.',
  {
    sheetId: idSchema,
    personId: personIdSchema,
    /** The person on whom the owner's session depends. A session by this code depends on that person too. */
    codeFrom: personIdSchema,
    expiresAt: instantSchema,
    /** The session that asked for the code. */
    fromSessionId: idSchema,
  },
);

export const SignInCodeFailed = defineEvent(
  'SignInCodeFailed',
  'The server gave up sending a code, because the mail server or the provider of text messages did not accept it in time.',
  { sheetId: idSchema, personId: personIdSchema, sentTo: contactSchema },
);

export const SignInLinkPrinted = defineEvent(
  'SignInLinkPrinted',
  'Somebody who has the server’s keys got a link that signs a person in, once.',
  {
    sheetId: idSchema,
    personId: personIdSchema,
    expiresAt: instantSchema,
    /** Set for the links that the form for the first association shows. */
    isFirst: optional(Type.Boolean()),
  },
);

export const JoinLinkOpened = defineEvent(
  'JoinLinkOpened',
  'An officer made a link by which people ask to join. An earlier link no longer works.',
  { linkId: idSchema, expiresAt: instantSchema },
);

export const JoinLinkEnded = defineEvent('JoinLinkEnded', 'An officer ended the link by which people ask to join.', {
  linkId: idSchema,
});

export type SignInEvent = EventOf<typeof import('./events')>;
