// A sheet is a batch of sign-in codes. Officers send the codes from their own phones, so the server can't know whether
// they were sent. An officer marks a sheet as sent, and a cookie remembers that for as long as codes last.
import { redirectTo } from '../forms/sent-to';
import type { MemberVisit } from '../visit';
import { readCookie } from './cookies';

const cookieSeconds = 30 * 86_400;

/** Each person has a cookie of their own, because two officers may share a computer. */
const getCookieName = ({ who }: MemberVisit): string => `sent-${who.me?.person?.id}`;

interface Sheet {
  readonly id: string;
  readonly codes: readonly { readonly hasFailed: boolean }[] | null;
}

/**
 * Returns the mark by which the cookie remembers a sheet. The mark changes if the server fails to deliver a code,
 * because the officer then has more to send.
 */
export const identifySheet = ({ id, codes }: Sheet): string =>
  codes?.some(({ hasFailed }) => hasFailed) ? `${id}-failed` : id;

/** The marks of the sheets whose codes the viewer has sent. */
export const readSentSheets = ({ headers }: Request, visit: MemberVisit): string[] =>
  readCookie(headers, getCookieName(visit))?.split('.') ?? [];

/** Handles the button "Mark codes as sent". It stores the marks in the cookie, and redirects to the codes. */
export function markSheetsAsSent(visit: MemberVisit, form: FormData): Response {
  const ids = form.getAll('sentSheet').filter((id) => typeof id === 'string' && /^[\w-]{1,80}$/.test(id)) as string[];
  const cookie = `${getCookieName(visit)}=${ids.join('.')}; Path=/; Max-Age=${cookieSeconds}; HttpOnly; SameSite=Lax`;
  return redirectTo(visit.linkTo('people', 'codes'), { 'set-cookie': cookie });
}
