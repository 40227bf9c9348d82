// The queries for sheets of one-time codes, with which people sign in who have no other login. One officer prepares a
// sheet and another approves it. Each of the two hands out one half of every code, so neither can sign in as somebody
// else.
import { Type } from '@sinclair/typebox';
import { difference, mapAsync, uniq } from 'es-toolkit';
import {
  idSchema,
  instantSchema,
  hasValidCodes,
  mayApproveSheets,
  personIdSchema,
  type SignInSheet,
  isContactConfirmed,
} from '@jointly/domain';
import { described, latest, nullable } from '@jointly/kernel';
import { defineDocument, directory, mandateShape, proposalOn, type MandateDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { defineField } from '../../core/fields/define-field';
import { loadPerson, loadSignIn } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';
import { loadMessages, refusedContacts } from '../../core/queries/messages';
import { hasEnded } from '../parties/has-ended';
import { loadSignedIn } from './signed-in';

const code = defineDocument('SignInCode', 'A one-time code for one person.', {
  personId: personIdSchema,
  half: described(
    Type.String(),
    'The five letters and digits of it that the viewer hands out. The person types them and the other five, in any order. All ten where the viewer asked for a code of their own.',
  ),
  isSent: described(
    Type.Boolean(),
    'Whether the server sends the person a whole code, so that nobody has to send halves. False once sending has failed.',
  ),
  isUsed: described(Type.Boolean(), 'Whether the person has signed in with it.'),
  hasSignedIn: described(
    Type.Boolean(),
    'Whether the person has signed in with it, or with a code that was sent to them.',
  ),
  hasFailed: described(Type.Boolean(), 'Whether the server tried to send the person a code, and gave up.'),
});

export const sheetShape = defineDocument('SignInSheet', 'A sheet of one-time codes for people to sign in with.', {
  id: described(idSchema, 'An opaque id that never changes.'),
  personIds: described(Type.Array(personIdSchema), 'The people on it.'),
  preparedById: described(personIdSchema, 'The person who prepared it.'),
  handedOutById: nullable(personIdSchema, 'The person who approved it. Null before that.'),
  proposalId: nullable(idSchema, 'What another person decides on. Null after the decision.'),
  expiresAt: nullable(instantSchema, 'Until when its codes are valid.'),
  codes: nullable(
    Type.Array(code),
    'The halves of the codes for the viewer, who prepared or approved the sheet. Nobody sees a whole code, because it would be enough to sign in. Null before the approval.',
  ),
});

/** The sheets that the viewer may see. */
async function loadVisibleSheets(viewer: Viewer, models: ReadModels): Promise<SignInSheet[]> {
  const { person } = viewer;
  const mayApprove = viewer.holds(...mayApproveSheets);
  const { sheets } = await loadSignIn(models);
  const isCurrent = (sheet: SignInSheet): boolean => !sheet.handedOut || hasValidCodes(sheet, models.clock.now());
  // `isOwn` marks a sheet with a code that somebody requested for themselves. A viewer who is signed in with a session
  // does not see such a sheet. Otherwise an access token that is valid for minutes could begin another session that
  // lasts for months.
  const isVisible = ({ preparedBy, handedOut, isOwn }: SignInSheet): boolean => {
    const isSignedInWithSession = Boolean(viewer.sessionId);
    const maySeeAsPreparer = isOwn ? !isSignedInWithSession : mayApprove;
    const hasPrepared = preparedBy === person && maySeeAsPreparer;
    const handsOut = handedOut?.by === person && !isOwn && mayApprove;
    const awaitsApproval = !handedOut && mayApprove;
    return hasPrepared || handsOut || awaitsApproval;
  };
  return sheets.filter(isCurrent).filter(isVisible);
}

/**
 * The sheets that wait for approval or are valid, for people with a role who prepared them, hand them out or may
 * approve them. Holders of a token of their own see the codes that they got for themselves.
 */
export const signInSheets = defineField('Query', 'signInSheets', {
  description:
    'The sheets of one-time codes that the viewer prepared, hands out or may approve, while they wait for approval or are valid.',
  type: [sheetShape],
  waitsFor: [directory],
  isAboutViewer: () => true,
  async answer(viewer, _args, models) {
    const visibleSheets = await loadVisibleSheets(viewer, models);
    return mapAsync(visibleSheets, async (sheet) => ({
      id: sheet.sheetId,
      personIds: sheet.personIds,
      preparedById: sheet.preparedBy,
      handedOutById: sheet.handedOut?.by ?? null,
      proposalId: sheet.handedOut ? null : proposalOn(sheet.sheetId),
      expiresAt: sheet.handedOut?.expiresAt ?? null,
      codes: sheet.handedOut ? await listCodes(sheet, viewer, models) : null,
    }));
  },
});

const expiredCodesShape = defineDocument('ExpiredSignInCodes', 'Codes that ran out before they were used.', {
  personIds: described(
    Type.Array(personIdSchema),
    'The delegates of members who have not signed in and got no code since.',
  ),
  expiredAt: described(instantSchema, 'When the last of these codes ran out.'),
});

type HandedOutSheet = SignInSheet & { readonly handedOut: NonNullable<SignInSheet['handedOut']> };

const isHandedOut = (sheet: SignInSheet): sheet is HandedOutSheet => Boolean(sheet.handedOut);

/** Null if nobody needs another code, and for people who can't prepare sheets. */
export const expiredSignInCodes = defineField('Query', 'expiredSignInCodes', {
  description:
    'The delegates whose codes ran out before they signed in. Null if there are none, and for people who can’t prepare codes.',
  type: expiredCodesShape,
  waitsFor: [directory],
  async answer(viewer, _args, models) {
    if (!viewer.isCoordinatorOrTreasurer) return null;
    const { sheets } = await loadSignIn(models);
    const expiredSheets = sheets
      .filter(isHandedOut)
      .filter(({ handedOut }) => handedOut.expiresAt <= models.clock.now());
    if (expiredSheets.length === 0) return null;
    const peopleWithNewerCode = difference(sheets, expiredSheets).flatMap(({ personIds }) => personIds);
    const peopleNeedingNoCode = new Set([...(await loadSignedIn(sheets, models)), ...peopleWithNewerCode]);
    const mandates = await models.directory.mandates();
    const activeMandates = mandates.filter((mandate) => !hasEnded(mandate, models.clock.now()));
    const delegates = new Set(activeMandates.map(({ personId }) => personId));
    const peopleOnExpired = uniq(expiredSheets.flatMap((sheet) => sheet.personIds));
    const personIds = peopleOnExpired.filter((id) => delegates.has(id) && !peopleNeedingNoCode.has(id));
    const expiredAt = expiredSheets.map(({ handedOut }) => handedOut.expiresAt).reduce(latest);
    return personIds.length > 0 ? { personIds, expiredAt } : null;
  },
});

/** For whom the people on a sheet act now. */
export const mandatesOnSheet = defineField(sheetShape, 'mandates', {
  description: 'For whom the people on it act now. This tells people with the same name apart.',
  type: [mandateShape],
  waitsFor: signInSheets.waitsFor,
  async answer(viewer, { id }, models): Promise<MandateDocument[]> {
    const sheet = (await loadVisibleSheets(viewer, models)).find(({ sheetId }) => sheetId === id);
    if (!sheet) return [];
    const mandates = await viewer.once(models.directory, 'mandates', () => models.directory.mandates());
    return mandates.filter(
      (mandate) => !hasEnded(mandate, models.clock.now()) && sheet.personIds.includes(mandate.personId),
    );
  },
});

/**
 * Lists for each person on the sheet the viewer's half of the code, and whether the code was sent or used. The viewer
 * who prepared the sheet gets the first half, and the one who approved it the second. A viewer's own code is whole.
 */
async function listCodes(sheet: SignInSheet, viewer: Viewer, models: ReadModels) {
  const { sheetId, personIds, preparedBy, isOwn } = sheet;
  const { association, person } = viewer;
  const usedCodes = await models.directory.usedCodes([sheet]);
  const signedIn = await loadSignedIn([sheet], models);
  const { failedCodes = [] } = await loadSignIn(models);
  return mapAsync(personIds, async (personId) => {
    const state = await loadPerson(personId, models);
    const blockedContacts = await refusedContacts(personId, await loadMessages(personId, models), models);
    const hasContact = difference(models.contacts, blockedContacts).some((contact) =>
      isContactConfirmed(state, contact),
    );
    const hasFailed = !isOwn && failedCodes.some((failed) => failed.personId === personId);
    const isSent = !isOwn && hasContact && !hasFailed;
    const isUsed = usedCodes.some((used) => used.personId === personId);
    const [first, second] = models.signInCode(association, sheetId, personId);
    const viewersHalf = person === preparedBy ? first : second;
    const half = isOwn ? first + second : viewersHalf;
    return { personId, half, isSent, isUsed, hasSignedIn: signedIn.has(personId), hasFailed };
  });
}
