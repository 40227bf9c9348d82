// Records one page or download of each kind, as `pages.ts` compares them.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Client } from '../../support/harness/client';
import { crawl, firstOfEachKind } from '../../support/harness/crawl';
import { enterWith } from '../../support/harness/sign-in';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { openAddress, readCookies, type Address } from '../pages';
import { association, loginOf } from './story';

/** Each of them opens only the kinds of pages that the ones before have not found. */
const visitors = ['delegate0', 'treasurer', 'coordinator'];

/** Signs the visitors in, and keeps their cookies in the data directory. */
export async function signIn(server: SpawnedServer): Promise<void> {
  const cookies: Record<string, string | undefined> = {};
  for (const visitor of visitors) {
    const client = await Client.of(server, loginOf(visitor), association);
    const { signInSheets } = await client.does('giveOwnSignInCode', {}, 'signInSheets { codes { half } }');
    const { headers } = await enterWith(server, signInSheets.at(-1).codes[0].half);
    cookies[visitor] = headers.getSetCookie()[0]?.split(';')[0];
  }
  writeFileSync(join(server.directory, 'cookies.json'), JSON.stringify(cookies));
}

/** Such as "/rounds/<round>?download=csv". Filters and the order of a list make no other kind. */
function kindOf(path: string): string {
  const { pathname, searchParams } = new URL(path, 'http://console');
  const page = pathname
    .replace(`/${association}`, '')
    .replace(/\/([a-zA-Z]+)_[^/]+/g, '/<$1>')
    .replace(/\/\d+/g, '/<number>');
  const download = searchParams.get('download');
  return (page || '/') + (download ? `?download=${download}` : '');
}

/** The pages of the menu have other links for each role, so every visitor opens them. */
const isInMenu = (path: string): boolean => /^\/\w+\/[\w-]+$/.test(path);

/** The log notes each download of the archive, and the tests must find the log as the crawl has left it. */
const addsEvent = (path: string): boolean => path.includes('archive');

export async function recordAddresses(server: SpawnedServer): Promise<Address[]> {
  const isFirstOfKind = firstOfEachKind(kindOf);
  const isOpened = (path: string) => (isFirstOfKind(path) || isInMenu(path)) && !addsEvent(path);
  const addresses: Address[] = [];
  for (const [session, cookie] of Object.entries(readCookies(server))) {
    const open = (path: string) => fetch(server.url + path, { headers: { cookie, 'accept-language': 'en' } });
    for (const { path } of await crawl(open, [`/${association}`], isOpened)) {
      const name = `${association}: ${kindOf(path)}, for ${session}`;
      addresses.push({ name, path, session, answer: await openAddress(new URL(path, server.url), cookie) });
    }
  }
  return addresses;
}
