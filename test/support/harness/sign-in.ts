import { styleCookie } from '../../../apps/console/src/look/assets';
import { proposals, verdict, type Client } from './client';
import type { SpawnedServer } from './spawned-server';
import type { Village } from '../scenes/village';

/** A sign-in code has two halves. The officer who asked for it hands out one, and its approver the other. */
export type Halves = readonly [asked: string, approved: string];

/** Issues a sign-in code for each of these people. */
export async function codesFor({ by }: Village, personIds: readonly string[]): Promise<Halves[]> {
  const { coordinator, treasurer } = by;
  await treasurer.does('decide', verdict(await coordinator.does('prepareSignInSheet', { personIds }, proposals)));
  const loadHalves = async (client: Client): Promise<string[]> =>
    (await client.ask('{ signInSheets { codes { half } } }')).signInSheets
      .at(-1)
      .codes.map(({ half }: { half: string }) => half);
  const requesterHalves = await loadHalves(coordinator);
  const approverHalves = await loadHalves(treasurer);
  return requesterHalves.map((half, index) => [half, approverHalves[index]!]);
}

/** Issues a sign-in link to the console for each of these people. */
export async function linksFor(server: SpawnedServer, village: Village, people: readonly Client[]): Promise<string[]> {
  const ids = await Promise.all(
    people.map(async (person) => (await person.ask('{ me { person { id } } }')).me.person.id),
  );
  return (await codesFor(village, ids)).map((halves) => `${server.url}/enter/${halves.join('')}`);
}

/** Submits a code, as the sign-in page does. */
export const enterWith = (server: Pick<SpawnedServer, 'url'>, code: string): Promise<Response> =>
  fetch(`${server.url}/enter`, {
    method: 'POST',
    redirect: 'manual',
    headers: { origin: server.url },
    body: new URLSearchParams({ code }),
  });

/** Opens a page of the server, or sends a form to it. */
export type Browsing = (path: string, form?: FormData | URLSearchParams) => Promise<Response>;

/** Signs in with a code. @param origin the server's public address, if it has one */
export async function withCode({ url }: Pick<SpawnedServer, 'url'>, code: string, origin = url): Promise<Browsing> {
  // With this cookie, pages link to their style sheet and don't contain it.
  const headers = { origin, cookie: styleCookie.replace(/;.*/, ''), 'accept-encoding': 'identity' };
  const open: Browsing = (path, body) =>
    fetch(`${url}${path}`, { redirect: 'manual', headers, ...(body && { method: 'POST', body }) });
  const entered = await open('/enter', new URLSearchParams({ code }));
  if (entered.status !== 303) throw new Error(`The code was refused with ${entered.status}.`);
  headers.cookie += `; ${entered.headers.getSetCookie()[0]?.split(';')[0]}`;
  return open;
}

/** Signs the holder of a token in to the console. */
export async function signedIn(server: SpawnedServer, client: Client, origin?: string): Promise<Browsing> {
  const { signInSheets } = await client.does('giveOwnSignInCode', {}, 'signInSheets { codes { half } }');
  return withCode(server, signInSheets.at(-1).codes[0].half, origin);
}
