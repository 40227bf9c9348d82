import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { mapValues } from 'es-toolkit';
import { signIn } from '../../console/driver';
import type { HttpPage } from '../../console/driver/http-page';
import { Client } from '../../support/harness/client';
import { jointly as run, type Ran } from '../../support/harness/command-line';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';

test('An installation is backed up while it runs, restored while it is stopped, and then works again', async () => {
  /** Consistency tokens of what is in the backup, and of what is not. */
  let kept = '';
  let lost = '';
  const backups = freshDirectory();
  const backup = join(backups, 'monday');
  let server = await SpawnedServer.here();
  afterTest(async () => {
    await server.discard();
    rmSync(backups, { recursive: true });
  });
  const village = await found(server, 'village', 0);
  let coordinator = village.by.coordinator;

  const jointly = (args: readonly string[], settings: object = {}): Promise<Ran> =>
    run(server.directory, args, settings);

  /** Once for each name. @returns the consistency token */
  const register = async (name: string): Promise<string> =>
    (await coordinator.does('registerSupplier', { name, idempotencyKey: name })).consistencyToken!;

  const suppliers = `query {
    suppliers(first: 10) { nodes { name } }
  }`;
  const names = async (): Promise<string[]> =>
    (await coordinator.ask(suppliers)).suppliers.nodes.map(({ name }: { name: string }) => name);

  await step('is backed up while it runs', async () => {
    kept = await register('Monday Seeds');
    const { code, out } = await jointly(['store', 'backup', backup]);
    expect(code).toBe(0);
    expect(out).toMatch(/has the log: \d+ events, the last of 2026-01-05T08:00:00.000Z\.\nThe keys are not in it\./);
    lost = await register('Tuesday Seeds');
  });

  for (const [how, args, settings, why] of [
    ['over a backup that is there', ['backup', backup], {}, /holds a log already\. Name a directory/],
    ['where there is no log', ['backup', '/tmp/none', '--data-dir', '/tmp/nowhere'], {}, /There is no log in/],
    ['of a server elsewhere', ['backup', '/tmp/none'], { JOINTLY_EVENT_STORE_URL: 'esdb://h' }, /is on EventStoreDB/],
    ['under a running server', ['restore', backup, '--replace'], {}, /Another process has the log .* open\. Stop it/],
    ['from nothing', ['restore', '/tmp/nowhere'], {}, /There is no log in \/tmp\/nowhere\./],
  ] as const)
    await step(`is not backed up or restored ${how}`, async () => {
      const { code, out, err } = await jointly(['store', ...args], settings);
      expect({ code, out }).toEqual({ code: 1, out: '' });
      expect(err).toMatch(why);
      expect(err).toMatch(/^jointly: .*\n$/);
    });

  await step('is restored when it is stopped, and keeps what it replaces', async () => {
    await server.stop();
    expect((await jointly(['store', 'restore', backup])).err).toMatch(/Restore with --replace to set it aside/);
    const { code, out } = await jointly(['store', 'restore', backup, '--replace']);
    expect(code).toBe(0);
    expect(out).toMatch(/The log that was there is kept as .*log\.before-\d+\.db\./);
    expect(out).not.toContain('has no keys/');
  });

  await step('is restored into a new directory, which still needs the copies of the keys', async () => {
    const { code, out } = await run(join(backups, 'new'), ['store', 'restore', backup]);
    expect([code, out]).toEqual([0, expect.stringContaining('has no keys/. Put your copies of keys/, auth/')]);
  });

  await step('does not start with the old read models, and starts once they are rebuilt', async () => {
    await expect(SpawnedServer.start(server.directory)).rejects.toThrow('The server ended with 1.');
    expect((await jointly(['projections', 'rebuild'])).code).toBe(0);
    server = await SpawnedServer.here(server.directory);
  });

  await step('refuses consistency tokens from before the restore, and answers without them', async () => {
    const by = await Client.of(server, 'coordinator@village', 'village');
    for (const atLeast of [kept, lost]) {
      const { body } = await by.send(suppliers, {}, { atLeast });
      expect(body.errors[0]).toMatchObject({
        message: expect.stringMatching(/is from before the log was restored from a backup/) as string,
        extensions: { code: 'BAD_USER_INPUT', reason: 'TOKEN_BEFORE_RESTORE' },
      });
    }
    coordinator = by;
    expect(await names()).toEqual(['Seed Union', 'Monday Seeds']);
  });

  await step('shows pages to a browser that still has such a token', async () => {
    const by = mapValues(village.by, (officer) => officer.on(server));
    const [page] = await signIn(server, { ...village, by }, [coordinator]);
    (page as HttpPage).cookies.setCookieSync(`written=${lost}; Path=/village`, server.url);
    await page.goto(`${server.url}/village`);
    expect(await page.getByRole('link', { name: 'Members' }).count()).toBeGreaterThan(0);
  });

  await step('records a lost command again, and recognises a repeated one that it kept', async () => {
    await register('Tuesday Seeds');
    await register('Monday Seeds');
    expect(await names()).toEqual(['Seed Union', 'Monday Seeds', 'Tuesday Seeds']);
  });
});
