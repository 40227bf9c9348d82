import { once } from 'node:events';
import { get } from 'node:http';
import { invitationTo } from '../../apps/demo/src/announcement';
import { withCode } from '../harness/sign-in';
import { step } from '../harness/story';
import type { Ready } from './demo-process';

const linksIn = (html: string): string[] => [...html.matchAll(/href="([^"]*)"/g)].map(([, to]) => to!);

export async function expectStartPage({ startPage: page }: Ready): Promise<void> {
  expect(invitationTo(page).match(/http\S+/g)).toEqual([page]);
  const html = await (await fetch(page)).text();
  const roles = linksIn(html).filter((link) => link.startsWith('/as/'));
  const server = { url: /<pre>(\S+)\/graphql</.exec(html)![1]! };

  await step('offers six roles and GraphiQL first', async () => {
    const first = linksIn(html.split('Other roles')[0]!);
    expect(first).toEqual([...roles.slice(0, 6), expect.stringContaining('/graphiql#token=')]);
    expect((await fetch(first[6]!)).status).toBe(200);
  });

  await step('signs in as each person, and as the first one again', async () => {
    expect(roles.length).toBeGreaterThan(20);
    for (const role of [...roles, roles[0]!]) {
      const { headers } = await fetch(new URL(role, page), { redirect: 'manual' });
      const cookie = headers.getSetCookie()[0]!.split(';')[0]!;
      const home = await fetch(headers.get('location')!, { headers: { cookie }, redirect: 'manual' });
      expect([role, home.status]).toEqual([role, 200]);
    }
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
