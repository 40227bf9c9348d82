import type { Visit } from '../visit';

export const bytesInMegabyte = 2 ** 20;

/**
 * How many megabytes a person can upload on a page. A list's limit is lower than that of its form (see `routes` in the
 * console's contract), since it grows by a third as Base64. The API takes it so, and with several servers each preview
 * carries it so.
 */
export function findMostMegabytes({ address: { pathname }, isAlone }: Visit): number {
  if (pathname.startsWith('/enter/bid/')) return 5;
  if (/^\/[^/]+\/money\/bank$/.test(pathname)) return isAlone === false ? 17 : 20;
  return /\/(import|opening|bank)\/?$/.test(pathname) ? 7 : 10;
}
