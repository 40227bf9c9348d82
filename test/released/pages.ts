// The addresses of the console that a release served. What a page says is not compared, nor how it refuses.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { uniqBy } from 'es-toolkit';
import type { SpawnedServer } from '../support/harness/spawned-server';
import { differences, fileOf, releases, type Release } from './release';

/** Of a CSV file, `head` has the headings and `rows` the number of rows. */
interface Answer {
  readonly status: number | string;
  readonly type?: string | undefined;
  readonly head?: string;
  readonly rows?: number;
}

export interface Address {
  readonly name: string;
  readonly path: string;
  /** Whose cookie is sent. The release gave these cookies, and its data has them in `cookies.json`. */
  readonly session: string;
  readonly answer: Answer;
}

export const readCookies = ({ directory }: SpawnedServer) =>
  JSON.parse(readFileSync(join(directory, 'cookies.json'), 'utf8')) as Record<string, string>;

const listAddresses = (release: Release) => JSON.parse(fileOf(release, 'pages.json').toString()) as Address[];

/** An address without its association, its ids and the values of its parameters, apart from the name of a download. */
const kindOf = ({ path }: Address): string => path.replace(/^\/\w+|_[\w%.:-]+|(?<=\/)\d+|(?<!download)=[^&]*/g, '');

/** Lists one served address of each kind that no later release has recorded. Between them, they cover every kind. */
export function listOwnAddresses(release: Release): Address[] {
  const listServed = (recorded: Release) => listAddresses(recorded).filter(({ answer }) => answer.status === 200);
  const laterKinds = new Set(
    releases
      .slice(releases.indexOf(release) + 1)
      .flatMap(listServed)
      .map(kindOf),
  );
  return uniqBy(listServed(release), kindOf).filter((address) => !laterKinds.has(kindOf(address)));
}

/** Where pages and downloads differ from those of a release. A download may have further columns at its end. */
export async function differencesOfPages(release: Release, server: SpawnedServer, addresses = listAddresses(release)) {
  const cookies = readCookies(server);
  const messages: string[] = [];
  for (const { name, path, session, answer } of addresses) {
    const current = await openAddress(new URL(path, server.url), cookies[session] ?? '');
    const hasGrown = [',', ';'].some((mark) => current.head?.startsWith(`${answer.head}${mark}`));
    messages.push(
      ...differences(release, `page ${name}`, answer, hasGrown ? { ...current, head: answer.head } : current),
    );
  }
  return messages;
}

export async function openAddress(address: URL, cookie: string): Promise<Answer> {
  const response = await fetch(address, { headers: { accept: 'text/html', 'accept-language': 'en', cookie } });
  const { status } = response;
  const text = await response.text();
  const type = response.headers.get('content-type')?.split(';')[0];
  if (new URL(response.url).pathname.startsWith('/enter')) return { status: 'signed out' };
  if (status === 403 || status === 404) return { status: 'refused' };
  if (type !== 'text/csv') return { status, type };
  // The pattern matches one CSV row. A quoted cell may contain line breaks.
  const [head = '', ...rows] = text.match(/(?:"[^"]*"|[^"\r\n])*\r?\n/g) ?? [];
  return { status, type, head: head.trimEnd(), rows: rows.length };
}
