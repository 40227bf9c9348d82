import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openDatabase } from '@jointly/sqlite';
import { openSqliteFeed } from '@jointly/event-store';
import { platform } from '@jointly/kernel';
import { projectionPath } from '@jointly/projections';
import { readModels } from '@jointly/read-models';
import { deliveredAfter } from '../../storage/contract/example-events';
import { jointly as run, type Ran } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { caughtUp } from '../../support/harness/caught-up';
import { Client, eventually } from '../../support/harness/client';
import { enterWith } from '../../support/harness/sign-in';
import { afterTest, step } from '../../support/harness/story';

test('An operator founds an association, gives sign-in links and rebuilds read models at the command line', async () => {
  let server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const directory = server.directory;

  const jointly = (...args: string[]): Promise<Ran> => run(directory, args, { JOINTLY_URL: server.url });

  const founding = ['--name', 'Right Edible Oil Producers plc', '--currency', 'ETB'];
  const coordinator = ['--time-zone', 'Africa/Addis_Ababa', '--coordinator', 'Almaz Tekle', '--subject', 'almaz'];
  const treasurer = ['--treasurer', 'Chaltu Bedada', '--treasurer-subject', 'chaltu'];

  async function rolesOf(token: string): Promise<unknown> {
    const response = await fetch(`${server.url}/graphql`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', authorization: `Bearer ${token.trim()}` },
      body: JSON.stringify({ query: '{ me { roles } }' }),
    });
    return ((await response.json()) as { data: { me: { roles: string[] } | null } }).data.me?.roles;
  }

  await step('founds an association, and its coordinator’s token works', async () => {
    const { code, out, err } = await jointly(
      'association',
      'create',
      'reop',
      ...founding,
      ...coordinator,
      ...treasurer,
    );
    expect({ code, err }).toEqual({ code: 0, err: expect.stringMatching(/^reop was created\. /) });
    const roles = await eventually(() => rolesOf(out), Boolean);
    expect(roles).toEqual(['COORDINATOR']);
  });

  await step('prints another token for the same person', async () => {
    expect(await rolesOf((await jointly('token', 'almaz', '--days', '30')).out)).toEqual(['COORDINATOR']);
  });

  await step('gets the reason why an association can’t be founded, without a stack trace', async () => {
    const { code, err } = await jointly('association', 'create', 'reop', ...founding, ...coordinator, ...treasurer);
    expect(code).toBe(1);
    expect(err).toMatch(/^jointly: createAssociation was refused\. .*\(ASSOCIATION_EXISTS\)\n$/);
  });

  await step('can found an association after a first try with an unknown currency', async () => {
    const create = (currency: string): Promise<Ran> =>
      jointly(
        'association',
        'create',
        'jimma',
        '--name',
        'Jimma',
        '--currency',
        currency,
        ...coordinator,
        ...treasurer,
        '--subject',
        'hawi',
      );
    expect((await create('XQQ')).err).toContain('(UNKNOWN_CURRENCY)');
    expect((await create('ETB')).code).toBe(0);
  });

  await step('gets a working sign-in link for each of the two founding officers', async () => {
    const hawi = ['--subject', 'hawi'];
    const { err } = await jointly('association', 'create', 'ambo', ...founding, ...coordinator, ...treasurer, ...hawi);
    const links = [...err.matchAll(/^(.+): (http\S+)\/enter\/(\w{10})$/gm)].map(([, who, url, code]) => ({
      who,
      url,
      code,
    }));
    expect(links.map(({ who, url }) => [who, url])).toEqual([
      ['Almaz Tekle', server.url],
      ['Chaltu Bedada', server.url],
    ]);
    for (const { code } of links) {
      const entered = await enterWith(server, code!);
      expect([entered.status, entered.headers.get('location')]).toEqual([303, '/ambo']);
    }
  });

  await step('gets a new sign-in link for each association of a person', async () => {
    const { code, out, err } = await jointly('sign-in', 'hawi');
    expect([code, err]).toEqual([0, 'ambo:\njimma:\n']);
    const entered = await Promise.all(
      out
        .trim()
        .split('\n')
        .map((link) => enterWith(server, link.slice(-10))),
    );
    expect(entered.map(({ headers }) => headers.get('location'))).toEqual(['/ambo', '/jimma']);
    expect((await jointly('sign-in', 'nobody')).err).toBe(
      'jointly: No person in any association here signs in as nobody. Check the name.\n',
    );
  });

  await step('can’t found an association with the id "platform", and no person is registered', async () => {
    const people = async (): Promise<number> => {
      const feed = openSqliteFeed(join(directory, 'log'));
      const { events } = await deliveredAfter(feed);
      await feed.close();
      return events.filter(({ association }) => association === platform).length;
    };
    const before = await people();
    const { code, err } = await jointly('association', 'create', 'platform', ...founding, ...coordinator, ...treasurer);
    expect(code).toBe(1);
    expect(err).toContain('associationId must be lower-case letters and digits, and not "platform".');
    expect(await people()).toBe(before);
  });

  await step('rebuilds a read model with a wrong row while the server runs, and the server takes it over', async () => {
    const client = await Client.of(server, 'operator', 'platform');
    const path = projectionPath(join(directory, 'read'), readModels[0]!);
    const count = (change = ''): unknown => {
      const file = openDatabase(path).exec(change);
      const people = file.prepare('SELECT count(*) FROM persons').pluck().get();
      file.close();
      return people;
    };
    await caughtUp(server);
    const people = count();
    expect(count('DELETE FROM persons')).not.toBe(people);
    expect(await jointly('projections', 'rebuild', 'directory')).toMatchObject({
      code: 0,
      out: '1 read model was rebuilt.\nThe running server has taken over the new files.\n',
    });
    expect(count()).toBe(people);
    const { projections } = await client.ask('{ projections { error } }');
    expect(projections).toEqual(readModels.map(() => ({ error: null })));
  });

  await step('rebuilds read models while the server is stopped', async () => {
    await server.stop();
    expect(await jointly('projections', 'rebuild')).toMatchObject({
      code: 0,
      out: `${readModels.length} read models were rebuilt.\n`,
    });
    const { out } = await jointly('projections', 'status');
    expect(out.trim().split('\n')).toHaveLength(readModels.length);
    for (const line of out.trim().split('\n')) expect(line).toMatch(/^[a-z-]+ +(\d+) of \1, 0 behind$/);
  });

  await step('changes the master key while the server is stopped, and everybody still signs in', async () => {
    const key = (): string => readFileSync(join(directory, 'keys/master.key'), 'utf8');
    const before = key();
    expect(await jointly('keys', 'rotate')).toMatchObject({ code: 0, err: '' });
    expect(key()).not.toBe(before);
    server = await SpawnedServer.here(directory);
    expect(await rolesOf((await jointly('token', 'almaz')).out)).toEqual(['COORDINATOR']);
    expect((await jointly('keys', 'rotate')).err).toMatch(/^jointly: .*keys\.db is in use\. Stop the server/);
  });

  await step('gets an error that names the directory if no data is there', async () => {
    const { code, err } = await jointly('projections', 'status', '--data-dir', join(directory, 'nowhere'));
    expect(code).toBe(1);
    expect(err).toContain(`There is no log in ${join(directory, 'nowhere')}.`);
  });

  for (const [args, says] of [
    [['audit', 'verify', 'log', '--evidence', 'nowhere'], 'There is no folder nowhere.'],
    [['audit', 'export', 'platform', '--to', 'nowhere/export'], 'no such file or directory'],
  ] as const)
    await step(`gets a one-sentence error for a missing folder: jointly ${args.join(' ')}`, async () => {
      const { code, err } = await jointly(...args.map((arg) => (arg === 'log' ? join(directory, 'log') : arg)));
      expect([code, err]).toEqual([1, expect.stringMatching(new RegExp(`^jointly: .*${says}.*\n$`))]);
    });
});
