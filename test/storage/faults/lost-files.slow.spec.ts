import { cpSync, existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openDatabase } from '@jointly/sqlite';
import { startStandIn } from '../eventstoredb/stand-in/stand-in';
import { Client } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { freshDirectory, SpawnedServer, startFails } from '../../support/harness/spawned-server';
import { found } from '../../support/scenes/village';
import { whenHealthIs } from './health';
import { damagePage } from './real-faults';

describe('An installation that lost a file', () => {
  const whole = freshDirectory();
  const copies: string[] = [];

  beforeAll(async () => {
    const server = await SpawnedServer.here(whole);
    const { by } = await found(server, 'village', 0);
    // Answers once the read models contain everything: only they know what a shorter log has lost.
    await by.coordinator.ask('{ suppliers(first: 1) { nodes { name } } }');
    await server.stop();
  });
  afterAll(() => [whole, ...copies].forEach((directory) => rmSync(directory, { recursive: true })));

  /** A copy of the whole one, without some of its files. */
  const without = (...lost: string[]): string => {
    const directory = freshDirectory();
    cpSync(whole, directory, { recursive: true });
    for (const name of lost) rmSync(join(directory, name), { recursive: true });
    copies.push(directory);
    return directory;
  };

  it('refuses to start or rebuild without its log, and creates no new one', async () => {
    const directory = without('log');
    const message = /^There is no log in .*, or restore a backup\.\n$/;
    expect(await startFails({ JOINTLY_DATA_DIR: directory })).toMatch(message);
    expect((await jointly(directory, ['projections', 'rebuild'])).code).toBe(1);
    expect(existsSync(join(directory, 'log', 'log.db'))).toBe(false);
    const empty = await startStandIn();
    expect(await startFails({ JOINTLY_DATA_DIR: directory, JOINTLY_EVENT_STORE_URL: empty.url })).toMatch(message);
    empty.stop();
  });

  it('reports how many events are missing at the end of the log, at the start and in a rebuild', async () => {
    const directory = without();
    const log = openDatabase(join(directory, 'log', 'log.db'));
    log.exec('DROP TRIGGER events_stay; DELETE FROM events WHERE position > (SELECT max(position) - 3 FROM events)');
    log.close();
    const message = /^(jointly: )?3 events at the end of the log are missing: .* Restore a backup/;
    expect(await startFails({ JOINTLY_DATA_DIR: directory })).toMatch(message);
    expect((await jointly(directory, ['projections', 'rebuild'])).err).toMatch(message);
    expect((await jointly(directory, ['store', 'verify'])).err).toMatch(
      /log\.db is damaged \(.*\)\. .* restore a backup/,
    );
  });

  it('refuses to start if a page of log.db is damaged, and says to restore a backup instead of printing a stack trace', async () => {
    const directory = without();
    damagePage(join(directory, 'log', 'log.db'), 'events');
    const message = /^The log .*log\.db is damaged \(.*\)\. Move its directory away and restore a backup\.\n$/;
    expect(await startFails({ JOINTLY_DATA_DIR: directory })).toMatch(message);
  });

  it.each(['checkpoint', 'suppliers'])('answers although the table %s of a read model is damaged', async (table) => {
    const directory = without();
    const file = readdirSync(join(directory, 'read')).find((name) => /^directory\.v\d+\.db$/.test(name))!;
    damagePage(join(directory, 'read', file), table);
    const server = await SpawnedServer.here(directory);
    const coordinator = await Client.of(server, 'coordinator@village', 'village');
    const { suppliers } = await coordinator.ask('{ suppliers(first: 10) { nodes { name } } }');
    expect(suppliers.nodes).toEqual([{ name: expect.any(String) as string }]);
    await whenHealthIs('ready', server);
    await server.stop();
  });

  it('refuses to start if its keys folder is gone, but starts with null names if only some keys are', async () => {
    const directory = without('keys');
    expect(await startFails({ JOINTLY_DATA_DIR: directory })).toMatch(
      /^keys\/ does not have the key .* Put back the copy of keys\//,
    );
    cpSync(join(whole, 'keys'), join(directory, 'keys'), { recursive: true });
    const keys = openDatabase(join(directory, 'keys', 'keys.db'));
    keys.exec("DELETE FROM keys WHERE association = 'village'");
    keys.close();
    // These are made again from the log.
    for (const name of ['processes.db', 'snapshots.db', 'read/directory.v1.db'])
      writeFileSync(join(directory, name), 'not a database'.repeat(1_000));
    const server = await SpawnedServer.here(directory);
    const coordinator = await Client.of(server, 'coordinator@village', 'village');
    const { suppliers } = await coordinator.ask('{ suppliers(first: 10) { nodes { id name } } }');
    expect(suppliers.nodes).toEqual([{ id: expect.any(String) as string, name: null }]);
    expect(await whenHealthIs('impaired', server)).toMatchObject({
      keys: { error: expect.stringMatching(/^\d+ keys that the log names are missing in keys\//) as string },
    });
    await server.stop();
  });
});
