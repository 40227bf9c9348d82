// Visits the start page of a running demo. start-page.slow.spec.ts judges what was found.
import { once } from 'node:events';
import { get } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import { mapAsync } from 'es-toolkit';
import { withCode } from '../support/harness/sign-in';
import type { Ready } from './demo-process';

export const linksIn = (html: string, start = ''): string[] =>
  [...html.matchAll(/href="([^"]*)"/g)].map(([, to]) => to!).filter((link) => link.startsWith(start));

const read = async (address: string | URL): Promise<string> => (await fetch(address)).text();

async function open({ address, cookie }: { address: string; cookie: string }) {
  const answer = await fetch(address, { headers: { cookie }, redirect: 'manual' });
  return { address, cookie, path: new URL(address).pathname, status: answer.status, text: await answer.text() };
}

export type Visit = Awaited<ReturnType<typeof open>>;

/** Follows links that sign a person in, one after the other. */
async function follow(page: string, links: readonly string[]): Promise<Visit[]> {
  const visits: Visit[] = [];
  for (const link of links) {
    const { headers } = await fetch(new URL(link, page), { redirect: 'manual' });
    visits.push(await open({ address: headers.get('location')!, cookie: headers.getSetCookie()[0]!.split(';')[0]! }));
  }
  return visits;
}

/** Follows each link as soon as it is offered, and opens the same pages again when all stories have ended. */
export async function visitEarly(page: string, played: Promise<unknown>) {
  const visits: Visit[] = [];
  const isOver = played.then(() => true);
  while (!(await Promise.race([isOver, pause(300, false)]))) {
    // The page is served only once the server has started.
    const html = await read(page).catch(() => '');
    if (html.includes('still playing')) visits.push(...(await follow(page, linksIn(html).slice(visits.length))));
  }
  return { visits, revisits: await mapAsync(visits, open) };
}

export async function visitStartPage({ startPage: page, url }: Ready) {
  const html = await read(page);
  const roles = linksIn(html, '/as/');
  const openWithCode = await withCode({ url }, await read(new URL(roles[1]!.replace('/as/', '/code/'), page)));
  const [foreign] = await once(get(page, { headers: { host: 'shop.example' } }), 'response');
  return {
    html,
    asOtherSite: [foreign.statusCode, foreign.resume().headers.location],
    statusWithCode: (await openWithCode('/reop')).status,
    statusOfGraphiql: (await fetch(linksIn(html, `${url}/graphiql`)[0]!)).status,
    roles: await follow(page, [...roles, roles[0]!]),
    sights: await follow(page, linksIn(html, '/see/')),
  };
}
