// Officers send sign-in codes from their own phones, so the server can't know when they have. They say so, and their
// browser remembers it for as long as codes last.
import { sentTo } from '../forms/sent-to';
import type { MemberVisit } from '../visit';
import { readCookie } from './cookies';

const seconds = 30 * 86_400;

/** Two officers may share a computer. */
const getCookieName = ({ who }: MemberVisit): string => `sent-${who.me?.person?.id}`;

interface Sheet {
  readonly id: string;
  readonly codes: readonly { readonly hasFailed: boolean }[] | null;
}

/** What the browser remembers of a sheet. It changes if the server's codes fail, since more halves have to be sent then. */
export const markOf = ({ id, codes }: Sheet): string =>
  codes?.some(({ hasFailed }) => hasFailed) ? `${id}-failed` : id;

/** The marks of the sheets whose codes the viewer has sent. */
export const readSentSheets = ({ headers }: Request, visit: MemberVisit): string[] =>
  readCookie(headers, getCookieName(visit))?.split('.') ?? [];

/** The answer to the button "Mark codes as sent". */
export function markingSent(visit: MemberVisit, form: FormData): Response {
  const ids = form.getAll('sentSheet').filter((id) => typeof id === 'string' && /^[\w-]{1,80}$/.test(id)) as string[];
  const cookie = `${getCookieName(visit)}=${ids.join('.')}; Path=/; Max-Age=${seconds}; HttpOnly; SameSite=Lax`;
  return sentTo(visit.linkTo('people', 'codes'), { 'set-cookie': cookie });
}
