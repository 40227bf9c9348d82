// The one-time codes with which people sign in. A "sheet" is a batch of codes, one for each of its people. One officer
// prepares a sheet, another approves it, and each hands out one half of every code. A person can also get a whole code
// of their own, which is stored as a sheet with one person. The log has the sheets, but never a code itself.
import { daysAfter, ifSet, type EventOf, type Instant, type PersonId } from '@jointly/kernel';
import { evolveByType } from '../../framework/fold-table';
import type { Contact } from '../../party-states/contact/state';
import { codePeriodAfter } from '../../party-states/lost-phone/state';
import type { PersonState } from '../../party-states/person/state';
import type { JoinLinkOpened, OwnSignInCodeGiven, SignInCodeFailed, SignInEvent } from './events';

export interface SignInSheet {
  readonly sheetId: string;
  readonly personIds: readonly PersonId[];
  readonly preparedBy: PersonId;
  /** The end of the meeting that the codes are for. They are valid at least until then. */
  readonly expiresAt?: Instant;
  /** The person who approved the sheet, and the start and end of its codes; absent before the approval. */
  readonly handedOut?: { readonly by: PersonId; readonly at: Instant; readonly expiresAt: Instant };
  /** Set if the sheet has one person, who gets the whole code: by a token of their own, in a message, or as a link. */
  readonly isOwn?: true;
  /** Where the code was sent; absent for a code that was not sent. */
  readonly sentTo?: Contact;
  /** For a code that adds a device: the session that asked for it. */
  readonly fromSessionId?: string;
  /** Set if the server gave up sending the code. */
  readonly hasFailed?: true;
  /** The whole codes that were sent to people on this sheet while the sheet was valid. Each has a sheet of its own. */
  readonly sentCodes?: readonly { readonly sheetId: string; readonly personId: PersonId }[];
}

/** A link that somebody with the server's keys got for a person. */
interface PrintedLink {
  readonly sheetId: string;
  readonly personId: PersonId;
  readonly printedAt: Instant;
}

/** The link by which people ask to join. */
export type JoinLink = EventOf<typeof JoinLinkOpened>['data'];

type OwnCode = EventOf<typeof OwnSignInCodeGiven>['data'] & Pick<SignInSheet, 'fromSessionId'>;
type FailedCode = EventOf<typeof SignInCodeFailed>['data'];

export interface SignInState {
  /** The newest link. One that was ended has expired at that time. */
  readonly joinLink?: JoinLink;
  /** The codes that could not be sent, unless their owner was sent a newer one. */
  readonly failedCodes?: readonly FailedCode[];
  /** The newest printed link of each person, except links from the founding. Officers are told of these links. */
  readonly printedLinks?: readonly PrintedLink[];
  /** Sheets that wait for another person or have valid codes, and expired ones with people who got no code since. */
  readonly sheets: readonly SignInSheet[];
}

/** A link lasts so many days. So does a request, and the sign-in that follows from its confirmation. */
export const daysToJoin = 14;

export const hasValidCodes = ({ handedOut }: SignInSheet, now: Instant): boolean =>
  handedOut !== undefined && now < handedOut.expiresAt;

/**
 * Builds the sheet for the code that a person gets after losing their phone. The list is empty until that code starts.
 */
export function sheetAfterLoss(personId: PersonId, { lostPhone }: PersonState, now: Instant): SignInSheet[] {
  if (!lostPhone?.confirmed) return [];
  const { reportId: sheetId, reportedBy: preparedBy, confirmed } = lostPhone;
  const { start: at, end: expiresAt } = codePeriodAfter(confirmed.at);
  if (now < at) return [];
  return [{ sheetId, personIds: [personId], preparedBy, handedOut: { by: confirmed.by, at, expiresAt } }];
}

/**
 * Builds the sheet for the code of a person whom two officers let in at their own request. That code is the secret of
 * the browser or the app that asked.
 */
export function sheetAfterRequest(personId: PersonId, { letIn }: PersonState): SignInSheet[] {
  if (!letIn) return [];
  const { mandateId: sheetId, recordedBy: preparedBy, by, at } = letIn;
  return [{ sheetId, personIds: [personId], preparedBy, handedOut: { by, at, expiresAt: daysAfter(at, daysToJoin) } }];
}

/**
 * Whether a code still signs in the person it was made for. A code ends when the person is signed out everywhere, as
 * after the loss of a phone. A code that was sent to a contact also ends when that contact is removed or replaced.
 * A code that adds a device ends with the session that asked for it. No code works while the person is joined to another
 * entry.
 */
export function isCodeStillUsable(
  { handedOut, sentTo, fromSessionId }: SignInSheet,
  { signedOutAt, endedSessions, contacts, join }: PersonState,
): boolean {
  if (!handedOut || join?.isConfirmed) return false;
  if (fromSessionId && endedSessions?.includes(fromSessionId)) return false;
  const wasSignedOutSince = signedOutAt !== undefined && handedOut.at <= signedOutAt;
  if (wasSignedOutSince) return false;
  if (!sentTo) return true;
  const contact = contacts?.known[sentTo];
  if (!contact?.isConfirmed) return false;
  const wasReplacedSince = contact.since !== undefined && handedOut.at < contact.since;
  return !wasReplacedSince;
}

/**
 * Returns the sheets without what is no longer needed. An expired sheet is kept to show who may still need a new code.
 * So the people who get a new code are taken off it, and it is dropped once it is empty. An expired sheet with a
 * person's own code is always dropped.
 */
const pruneExpiredSheets = (
  { sheets }: SignInState,
  now: Instant,
  peopleWithNewCode: readonly PersonId[],
): readonly SignInSheet[] =>
  sheets.flatMap((sheet) => {
    const awaitsApproval = !sheet.handedOut;
    if (awaitsApproval || hasValidCodes(sheet, now)) return [sheet];
    const personIds = sheet.isOwn ? [] : sheet.personIds.filter((id) => !peopleWithNewCode.includes(id));
    return personIds.length > 0 ? [{ ...sheet, personIds }] : [];
  });

/** Adds a sheet with one whole code. */
function withOwnCode(state: SignInState, code: OwnCode, at: Instant): SignInState {
  const { sheetId, personId, codeFrom: by, expiresAt, sentTo, fromSessionId } = code;
  const ownSheet = {
    sheetId,
    personIds: [personId],
    preparedBy: personId,
    handedOut: { by, at, expiresAt },
    isOwn: true as const,
    ...ifSet({ sentTo, fromSessionId }),
  };
  return { ...state, sheets: [...pruneExpiredSheets(state, at, [personId]), ownSheet] };
}

/** Marks the sheet of a code that could not be sent. The code is listed as failed only if it is the person's newest. */
function withFailedCode(state: SignInState, code: FailedCode): SignInState {
  const { sheetId, personId } = code;
  const newestSentSheet = state.sheets.findLast(({ sentTo, preparedBy }) => sentTo && preparedBy === personId);
  return {
    ...state,
    sheets: state.sheets.map((sheet) => (sheet.sheetId === sheetId ? { ...sheet, hasFailed: true } : sheet)),
    ...(newestSentSheet?.sheetId === sheetId && { failedCodes: [...(state.failedCodes ?? []), code] }),
  };
}

/** Notes a sent code on the officers' valid sheets that list the person, and forgets the person's failed codes. */
function afterSending(state: SignInState, { sheetId, personId }: OwnCode, now: Instant): SignInState {
  const withSentCode = (sheet: SignInSheet): SignInSheet => {
    const isValidSheetOfOfficers = !sheet.isOwn && hasValidCodes(sheet, now);
    if (!isValidSheetOfOfficers || !sheet.personIds.includes(personId)) return sheet;
    const earlierCodes = sheet.sentCodes ?? [];
    return { ...sheet, sentCodes: [...earlierCodes, { sheetId, personId }] };
  };
  const failedCodes = state.failedCodes?.filter((code) => code.personId !== personId);
  return { ...state, sheets: state.sheets.map(withSentCode), ...ifSet({ failedCodes }) };
}

export const evolveSignIns = evolveByType<SignInState, SignInEvent>({
  SignInSheetPrepared: (state, { data, metadata, occurredAt }) => ({
    ...state,
    sheets: [...pruneExpiredSheets(state, occurredAt, []), { ...data, preparedBy: metadata.actor }],
  }),
  OwnSignInCodeGiven: (state, { data: code, occurredAt }) => {
    const notedState = code.sentTo ? afterSending(state, code, occurredAt) : state;
    return withOwnCode(notedState, code, occurredAt);
  },
  DeviceCodeGiven: (state, { data: code, occurredAt }) => {
    const sheets = state.sheets.filter(
      ({ fromSessionId, preparedBy }) => !fromSessionId || preparedBy !== code.personId,
    );
    return withOwnCode({ ...state, sheets }, code, occurredAt);
  },
  JoinLinkOpened: (state, { data: joinLink }) => ({ ...state, joinLink }),
  JoinLinkEnded: (state, { data, occurredAt: expiresAt }) => ({ ...state, joinLink: { ...data, expiresAt } }),
  SignInCodeFailed: (state, { data }) => withFailedCode(state, data),
  SignInLinkPrinted: (state, { data, occurredAt: printedAt }) => {
    const { sheetId, personId, isFirst } = data;
    const withCode = withOwnCode(state, { ...data, codeFrom: personId }, printedAt);
    const linksOfOthers = (state.printedLinks ?? []).filter((link) => link.personId !== personId);
    return isFirst ? withCode : { ...withCode, printedLinks: [...linksOfOthers, { sheetId, personId, printedAt }] };
  },
  SignInSheetApproved: (state, { data: { sheetId, expiresAt }, metadata: { actor: by }, occurredAt }) => {
    const { personIds = [] } = state.sheets.find((sheet) => sheet.sheetId === sheetId) ?? {};
    return {
      ...state,
      sheets: pruneExpiredSheets(state, occurredAt, personIds).map((sheet) =>
        sheet.sheetId === sheetId ? { ...sheet, handedOut: { by, at: occurredAt, expiresAt } } : sheet,
      ),
    };
  },
  SignInSheetRejected: (state, { data }) => ({
    ...state,
    sheets: state.sheets.filter(({ sheetId }) => sheetId !== data.sheetId),
  }),
});
