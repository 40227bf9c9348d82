import { once } from 'node:events';
import { get } from 'node:http';
import { mapAsync } from 'es-toolkit';
import { invitationTo } from '../../apps/demo/src/announcement';
import { withCode } from '../support/harness/sign-in';
import { step } from '../support/harness/story';
import type { Ready } from './demo-process';

const linksIn = (html: string): string[] => [...html.matchAll(/href="([^"]*)"/g)].map(([, to]) => to!);

/** Follows a link that signs a person in. */
async function follow(link: URL) {
  const { headers } = await fetch(link, { redirect: 'manual' });
  const cookie = headers.getSetCookie()[0]!.split(';')[0]!;
  const address = new URL(headers.get('location')!);
  const answer = await fetch(address, { headers: { cookie }, redirect: 'manual' });
  return { path: address.pathname, status: answer.status, text: await answer.text() };
}

export async function expectStartPage({ startPage: page }: Ready): Promise<void> {
  expect(invitationTo(page).match(/http\S+/g)).toEqual([page]);
  const html = await (await fetch(page)).text();
  const roles = linksIn(html).filter((link) => link.startsWith('/as/'));
  const server = { url: /<pre>(\S+)\/graphql</.exec(html)![1]! };

  await step('offers eight roles and GraphiQL first', async () => {
    const first = linksIn(html.split('What members do together')[0]!);
    expect(first).toEqual([...roles.slice(0, 8), expect.stringContaining('/graphiql#token=')]);
    expect((await fetch(first[8]!)).status).toBe(200);
  });

  await step('signs in as each person, and as the first one again', async () => {
    expect(roles.length).toBeGreaterThan(20);
    for (const role of [...roles, roles[0]!]) {
      expect([role, (await follow(new URL(role, page))).status]).toEqual([role, 200]);
    }
  });

  await step('leads to each kind of joint action, and to a consortium that has bought and sold', async () => {
    const sights = linksIn(html).filter((link) => link.startsWith('/see/'));
    const shown = await mapAsync(sights, (link) => follow(new URL(link, page)));
    const kinds = shown.map(({ path }) => path.split('/')[2]);
    expect(kinds).toEqual(['purchases', 'equipment', 'sales', 'campaigns', 'recorded', 'consortia']);
    expect(shown.map(({ status }) => status)).toEqual(sights.map(() => 200));
    expect(shown.at(-1)?.text).toMatch(/New purchase[^]*Stools for Hamburg[^]*?Complete[^]*?Varnish[^]*?Complete/);
  });

  await step('gives a code for an app', async () => {
    const code = await fetch(new URL(roles[1]!.replace('/as/', '/code/'), page));
    const open = await withCode(server, await code.text());
    expect((await open('/reop')).status).toBe(200);
  });

  await step('is not shown under the name of another site', async () => {
    const [answer] = await once(get(page, { headers: { host: 'shop.example' } }), 'response');
    expect([answer.statusCode, answer.resume().headers.location]).toEqual([303, page]);
  });
}
