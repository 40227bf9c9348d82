import type { Visit } from '../visit';

const megabyte = 2 ** 20;
/** A file grows by a third as Base64. This size makes 10 million characters. */
const mostBytesAsBase64 = 7_500_000;

/**
 * How many bytes a person can upload on a page. A list that travels on as Base64 has a lower limit than its form (see
 * `routes` in the console's contract). Price lists and past actions go to the API so. With several servers, each preview
 * carries its list so.
 */
export function findMostBytes({ address: { pathname }, isAlone = true }: Visit): number {
  if (pathname.startsWith('/enter/bid/')) return 5 * megabyte;
  if (/^\/[^/]+\/money\/bank$/.test(pathname)) return (isAlone ? 20 : 17) * megabyte;
  const goesToApi = /\/(rounds|recorded)\/import\/?$/.test(pathname);
  const isCarried = !isAlone && /\/(import|opening|bank)\/?$/.test(pathname);
  return goesToApi || isCarried ? mostBytesAsBase64 : 10 * megabyte;
}

/** The limit as a message names it. */
export const findMostMegabytes = (visit: Visit): number => Math.floor(findMostBytes(visit) / megabyte);
