// Officers send sign-in codes from their own phones, so the server can't know when they have. They say so, and their
// browser remembers it for as long as codes last.
import { sentTo } from './sent-to';
import type { MemberVisit } from './visit';
import { readCookie } from './cookies';

const seconds = 30 * 86_400;

/** Two officers may share a computer. */
const getCookieName = ({ who }: MemberVisit): string => `sent-${who.me?.person?.id}`;

/** The ids of the sheets whose codes the viewer has sent. */
export const readSentSheets = ({ headers }: Request, visit: MemberVisit): string[] =>
  readCookie(headers, getCookieName(visit))?.split('.') ?? [];

/** The answer to the button "Mark codes as sent". */
export function markingSent(visit: MemberVisit, form: FormData): Response {
  const ids = form.getAll('sentSheet').filter((id) => typeof id === 'string' && /^[\w-]{1,80}$/.test(id)) as string[];
  const cookie = `${getCookieName(visit)}=${ids.join('.')}; Path=/; Max-Age=${seconds}; HttpOnly; SameSite=Lax`;
  return sentTo(visit.linkTo('people', 'codes'), { 'set-cookie': cookie });
}
