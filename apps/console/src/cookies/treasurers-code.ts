// The setup gives the treasurer a first sign-in code. The browser that created the association keeps it in a cookie, so
// that the coordinator can pass it on days later. The server never shows that code again, since whoever has it can act
// as the treasurer.
import { setupPath, type Founded } from '@jointly/console-contract';
import { readCookie, withCookie } from './cookies';

export interface KeptCode {
  readonly personId: string;
  readonly code: string;
}

/** As long as the code is valid. */
const keptSeconds = 14 * 86_400;

/** Only the page that shows the link gets the cookie. */
const getPath = (association: string): string => `/${association}/members/signing-in`;

export function keepTreasurersCode(page: Response, { id, officers }: Founded, attributes: string): Response {
  const treasurer = officers.find(({ roles }) => roles.includes('TREASURER'));
  if (!treasurer) return page;
  const scope = `Path=${getPath(id)}; Max-Age=${keptSeconds}`;
  return withCookie(page, `treasurer=${treasurer.id}.${treasurer.code}; ${scope}; ${attributes}`);
}

/**
 * Is called at sign-out, so that the next person at this computer can't get the code. The cookie `setup` goes too,
 * since it opens the last page of the setup, which shows the code.
 */
export function forgetTreasurersCode(answer: Response, association: string): Response {
  withCookie(answer, `setup=; Path=${setupPath}; Max-Age=0`);
  return withCookie(answer, `treasurer=; Path=${getPath(encodeURIComponent(association))}; Max-Age=0`);
}

export function readTreasurersCode({ headers }: Request): KeptCode | undefined {
  const [, personId, code] = /^([\w-]+)\.(\w+)$/.exec(readCookie(headers, 'treasurer') ?? '') ?? [];
  return personId && code ? { personId, code } : undefined;
}
