// Finds one address of each kind of page and download, by following the links that a person is shown.
import type { Browsing } from '../../support/harness/sign-in';
import { timeOfThreads } from './meter';

/** The pages and downloads of a year that are reached by forms. */
function listUnlinked(year: number): string[] {
  const period = `from=${year}-01-01&until=${year}-12-31`;
  return [
    ...['xlsx', 'csv', 'hledger'].map((format) => `/village/money/journal?${period}&download=${format}`),
    ...['xlsx', 'csv'].map((format) => `/village/audit/history?from=${year}-01-01&to=${year}-12-31&download=${format}`),
    ...['presser', 'transfer', '200'].map((words) => `/village/search?text=${words}`),
  ];
}

export const isDownload = (address: string): boolean => /[?&.]download=|\/export\/log|\.ics/.test(address);

/** The address without ids, and without the values of parameters that only choose rows. */
export const kindOf = (address: string): string =>
  address
    .replace(/\/[^/?]*(_|%)[^/?]*|\/\d+(?=\/|\?|$)/g, '/…')
    .replace(/([?&][^=&]+)=[^&]*/g, (whole, name: string) => (/download|show|tab|view|text/.test(name) ? whole : name))
    .replace(/^\/village/, '') || '/';

/** Rounds and purchases have other pages in each stage, so more than one is opened. The newest are listed first. */
const pagesOfAKind = (kind: string): number => ({ '/rounds/…': 4, '/purchases/…': 3 })[kind] ?? 1;

/** Further choices in an address, such as an order or a later page, are followed one at a time. */
const isPlain = (address: string): boolean =>
  [...new URL(address, 'http://localhost').searchParams.keys()].filter((name) => !/from|until/.test(name)).length <=
    1 || isDownload(address);

/**
 * The addresses that answer with a page or a file, and the server's processor time for this first visit.
 * @param counts how many pages of each kind were opened; officers share it, since they mostly see the same
 */
export async function findAddresses(pid: number, open: Browsing, counts: Map<string, number>, year: number) {
  const unlinked = listUnlinked(year);
  const queue = new Set(['/village', '/village/tasks', ...unlinked.filter((address) => !counts.has(kindOf(address)))]);
  const found = new Map<string, number>();
  for (const address of queue) {
    const before = timeOfThreads(pid);
    const answer = await openPatiently(open, address);
    const text = await answer.text();
    if (answer.status >= 500) throw new Error(`${address} answered ${answer.status}.`);
    if (answer.ok) found.set(address, timeOfThreads(pid) - before);
    if (answer.ok && unlinked.includes(address)) counts.set(kindOf(address), 1);
    for (const [, link] of text.matchAll(/<a [^>]*href="(\/village[^"#]*)/g)) {
      const next = link!.replaceAll('&amp;', '&');
      const kind = kindOf(next);
      const count = counts.get(kindOf(next)) ?? 0;
      if (queue.has(next) || count >= pagesOfAKind(kind) || !isPlain(next) || next.includes('language=')) continue;
      counts.set(kind, count + 1);
      queue.add(next);
    }
  }
  return found;
}

/** While the server asks the person to wait, the page is opened again. */
async function openPatiently(open: Browsing, address: string, triesLeft = 30): Promise<Response> {
  const answer = await open(address);
  return answer.status === 503 && triesLeft > 0 ? openPatiently(open, address, triesLeft - 1) : answer;
}

/** Opens a page that has to exist. */
export async function openPage(open: Browsing, address: string): Promise<Response> {
  const answer = await openPatiently(open, address);
  if (!answer.ok) throw new Error(`${address} answered ${answer.status}.`);
  return answer;
}
