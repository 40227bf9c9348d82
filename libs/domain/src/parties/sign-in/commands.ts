// People without a login of their own sign in with one-time codes. Two people each hand out one half of a code.
// Codes are issued in batches, called sheets. A person can also get a whole code, by a token, a message or a link. Such
// a code is stored as a sheet with one person.
import { Type, type Static } from '@sinclair/typebox';
import {
  accept,
  days,
  daysAfter,
  defineCommand,
  described,
  later,
  latest,
  defineIdKind,
  optional,
  orThrow,
  recordAs,
  recordWithId,
  type Aggregate,
  type Policy,
} from '@jointly/kernel';
import { personIsKnown, requiresRole, type PersonLookups } from '../../authority';
import { lookUpActor, lookUpPerson } from '../../framework/lookups';
import { refusal, noSuch } from '../../framework/refusals';
import { idSchema, instantSchema, personIdSchema, objectSchema, type FieldValues } from '../../framework/schemas';
import { signInStream } from '../../framework/streams';
import { systemOnly } from '../../framework/system-only';
import type { Role } from '../../party-states/association/roles';
import { personIsNoDuplicate } from '../duplicates/is-duplicate';
import { isContactConfirmed } from '../../party-states/person/state';
import { contactSchema } from '../../party-states/contact/events';
import { evolveSignIns, hasValidCodes, isCodeStillUsable, type SignInSheet, type SignInState } from './state';
import { EndJoinLink, OpenJoinLink } from '../joining/link';
import { sheetApproval, sheetCommand } from './define';
import { mostOnSheet, SignInCodeFailed, type SignInEvent } from './events';

/** How long codes are valid. */
const codeLifetime = days(3);

/** The second officer of a new association may come much later, and there are no two people to give them a code. */
const firstLinkLifetime = days(14);

/** Whether this is a link from the setup form. It is recognized by its longer lifetime. */
export const isFirstLink = ({ isOwn, handedOut }: SignInSheet): boolean =>
  Boolean(isOwn && handedOut && handedOut.expiresAt === later(handedOut.at, firstLinkLifetime));

export const newSheetId = defineIdKind('sheet');

const preparationFields = {
  personIds: described(
    Type.Array(personIdSchema, { minItems: 1, maxItems: mostOnSheet, uniqueItems: true }),
    `Who is to sign in, ${mostOnSheet} people at most.`,
  ),
  expiresAt: optional(
    instantSchema,
    'The end of the meeting at which people sign in, within 31 days. The codes are valid until then, and at least for three days after their approval.',
  ),
};

/** The meeting must be within 31 days. One more day allows for its end. */
const mostDaysToMeetingEnd = 32;

const meetingIsNear: Policy<FieldValues<typeof preparationFields>, SignInState, unknown> = ({ now, data }) => {
  if (data.expiresAt === undefined) return undefined;
  const isNear = now < data.expiresAt && data.expiresAt <= daysAfter(now, mostDaysToMeetingEnd);
  return isNear ? undefined : refusal('MEETING_NOT_NEAR');
};

export const PrepareSignInSheet = sheetCommand({
  type: 'PrepareSignInSheet',
  description:
    'A coordinator or a treasurer prepares a sheet of one-time codes for people to sign in with. Once another person has approved the sheet, each of the two hands out one half of every code.',
  fields: preparationFields,
  rules: [requiresRole('COORDINATOR', 'TREASURER'), meetingIsNear],
  decide: recordWithId('SignInSheetPrepared', 'sheetId', newSheetId),
});

export const mayApproveSheets: readonly Role[] = [
  'COORDINATOR',
  'TREASURER',
  'VERIFIER',
  'INSPECTOR',
  'AWARD_COMMITTEE',
  'COMMISSION',
  'MEDIATOR',
];

/** Each of the two people gets half of every code, since a person with a whole code could sign in as its owner. */
export const [ApproveSignInSheet, RejectSignInSheet] = sheetApproval({
  rules: [requiresRole(...mayApproveSheets)],
  fields: { sheetId: described(idSchema, 'The sheet.') },
  findProposal: ({ sheets }, data) => {
    const sheet = sheets.find(({ sheetId }) => sheetId === data.sheetId);
    if (!sheet) return noSuch('sheet', 'sheetId');
    return sheet.handedOut
      ? refusal('ALREADY_DECIDED', { status: 'approved', field: 'sheetId' })
      : { by: sheet.preparedBy };
  },
  approve: {
    type: 'ApproveSignInSheet',
    description:
      'Another person approves a sheet. Each code can be used once, within three days or until the end of the meeting that the sheet is for.',
    decide: ({ now, data }, { sheets }) => {
      const usualEnd = later(now, codeLifetime);
      const sheet = sheets.find(({ sheetId }) => sheetId === data.sheetId);
      const meetingEnd = orThrow(sheet, 'the sheet').expiresAt ?? usualEnd;
      return accept({
        type: 'SignInSheetApproved',
        data: { ...data, expiresAt: latest(meetingEnd, usualEnd) },
      });
    },
  },
  reject: {
    type: 'RejectSignInSheet',
    description: 'Another person rejects a sheet.',
    decide: recordAs('SignInSheetRejected'),
  },
});

export const GiveOwnSignInCode = defineCommand<Record<string, never>, SignInState, PersonLookups, SignInEvent>({
  type: 'GiveOwnSignInCode',
  description:
    'A person with a token of their own gets a one-time code to open the console in a browser. It is valid for three days. One person is enough: it is their own affair.',
  stream: ({ association }) => signInStream(association),
  lookups: lookUpActor,
  input: objectSchema({}),
  policies: [personIsKnown],
  // `signInBy` is the officer who recorded the actor's login. That officer could have signed in as the actor and asked
  // for the code, so the event names the officer in `codeFrom`.
  decide: ({ id, actor: personId, signInBy: codeFrom = personId, now }) =>
    accept({
      type: 'OwnSignInCodeGiven',
      data: { sheetId: newSheetId(id), personId, codeFrom, expiresAt: later(now, codeLifetime) },
    }),
});

const deviceCodeLifetime = 10 * 60_000;

const addDeviceInput = objectSchema({ fromSessionId: described(idSchema, 'The session of the sender’s browser.') });

/** The event names the sender's session, so that the new one can be ended with it. */
export const AddDevice = defineCommand<Static<typeof addDeviceInput>, SignInState, PersonLookups, SignInEvent>({
  type: 'AddDevice',
  description:
    'A person who is signed in to the pages gets a one-time code for another browser or an app. It is valid for ten minutes, and ends their previous code of this kind. One person is enough: it is their own affair.',
  stream: ({ association }) => signInStream(association),
  lookups: lookUpActor,
  input: addDeviceInput,
  foundByServer: ['fromSessionId'],
  policies: [personIsKnown],
  decide: ({ id, actor: personId, signInBy: codeFrom = personId, now, data }) =>
    accept({
      type: 'DeviceCodeGiven',
      data: { sheetId: newSheetId(id), personId, codeFrom, expiresAt: later(now, deviceCodeLifetime), ...data },
    }),
});

/** Each message costs money. A person who has this many valid codes is sent no other, and gets no error. */
const maxValidCodesPerPerson = 5;

const sendCodeInput = objectSchema({ personId: personIdSchema, contact: contactSchema });
type Sending = Static<typeof sendCodeInput>;

/**
 * Another person must have confirmed the contact. Otherwise a coordinator could enter a number of their own for
 * somebody else, and sign in as that person.
 */
const isConfirmed: Policy<Sending, SignInState, PersonLookups> = ({ data }, _state, { person }) =>
  isContactConfirmed(person.state, data.contact) ? undefined : noSuch('contact', 'contact');

export const SendSignInCode = defineCommand<Sending, SignInState, PersonLookups, SignInEvent>({
  type: 'SendSignInCode',
  description:
    'The system sends a one-time code to a telephone number or an e-mail address that another person has confirmed. It is valid for a day.',
  stream: ({ association }) => signInStream(association),
  lookups: lookUpPerson,
  input: sendCodeInput,
  policies: [systemOnly, personIsKnown, personIsNoDuplicate, isConfirmed],
  decide: ({ id, data: { personId, contact: sentTo }, now }, { sheets }, { person }) => {
    const validCodes = sheets
      .filter((sheet) => sheet.isOwn && hasValidCodes(sheet, now) && sheet.preparedBy === personId)
      .filter((sheet) => !sheet.hasFailed && isCodeStillUsable(sheet, person.state));
    if (validCodes.length >= maxValidCodesPerPerson) return accept();
    const { by: codeFrom } = orThrow(person.state.contacts?.known[sentTo], 'the confirmed contact');
    const expiresAt = daysAfter(now, 1);
    return accept({
      type: 'OwnSignInCodeGiven',
      data: { sheetId: newSheetId(id), personId, codeFrom, expiresAt, sentTo },
    });
  },
});

export const RecordSignInCodeFailed = sheetCommand({
  type: 'RecordSignInCodeFailed',
  description: 'The system records that it could not send a code.',
  fields: SignInCodeFailed.schema.properties,
  rules: [systemOnly],
  decide: recordAs('SignInCodeFailed'),
});

const printLinkInput = objectSchema({
  personId: personIdSchema,
  isFirst: optional(Type.Boolean(), 'Whether the association was created just now.'),
});

/**
 * This command has no mutation. The server sends it only for somebody who has proved that they have the server's keys.
 */
export const PrintSignInLink = defineCommand<Static<typeof printLinkInput>, SignInState, PersonLookups, SignInEvent>({
  type: 'PrintSignInLink',
  description:
    'The system makes a link that signs a person in, for somebody who has the server’s keys. It is valid for three days, or for 14 if the association was created just now.',
  stream: ({ association }) => signInStream(association),
  lookups: lookUpPerson,
  input: printLinkInput,
  policies: [systemOnly, personIsKnown, personIsNoDuplicate],
  decide: ({ id, data, now }) =>
    accept({
      type: 'SignInLinkPrinted',
      data: {
        sheetId: newSheetId(id),
        ...data,
        expiresAt: later(now, data.isFirst ? firstLinkLifetime : codeLifetime),
      },
    }),
});

export const signIn: Aggregate<SignInState, SignInEvent> = {
  category: 'signIn',
  initial: { sheets: [] },
  evolve: evolveSignIns,
  commands: [
    PrepareSignInSheet,
    ApproveSignInSheet,
    RejectSignInSheet,
    GiveOwnSignInCode,
    SendSignInCode,
    RecordSignInCodeFailed,
    PrintSignInLink,
    AddDevice,
    OpenJoinLink,
    EndJoinLink,
  ],
};
