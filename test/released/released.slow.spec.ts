import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { openDatabase } from '@jointly/sqlite';
import { buildSchema } from 'graphql';
import { openSqliteEventStore } from '@jointly/event-store';
import { jointly } from '../support/harness/command-line';
import { freshDirectory, type SpawnedServer } from '../support/harness/spawned-server';
import { eventsAfter } from '../support/harness/starting-over';
import { afterTest, step } from '../support/harness/story';
import { findChangedCells, findLostValues } from './contents';
import { failuresIn, people } from './failures';
import { differencesOfPages } from './pages';
import { expectPinnedValues } from './pinned';
import { differencesAt, questionsOf, releasedData, releasedServer, releases, type Release } from './release';

const root = join(__dirname, '../..');
const schema = buildSchema(readFileSync(join(root, 'schema.graphql'), 'utf8'));

/** Who sends every query in which association. From f4bd5063 on, one association has what was new in a release. */
const askers: Record<Release, Record<string, readonly string[]>> = {
  '8a6b21a3': {
    reop: ['coordinator'],
    atuntaqui: ['member-1'],
    adiyaman: ['treasurer'],
    bosawas: ['coordinator'],
    pressers: ['member-1'],
    samara: ['coordinator'],
    medina: ['treasurer'],
  },
  f4bd5063: { reop: people },
  '7afe978b': { harbour: ['member-1'] },
  fa96beda: { harbour: ['treasurer'] },
};

test.each(releases)(
  'The data that commit %s wrote still opens, verifies and gives the same answers',
  async (release) => {
    const { server, health } = await releasedServer(release);
    afterTest(() => rmSync(server.directory, { recursive: true }));
    afterTest(() => server.stop());
    const expectSameAnswers = async (at: SpawnedServer): Promise<void> => {
      const differences: string[] = [];
      for (const question of questionsOf(release)) differences.push(...(await differencesAt(at, question)));
      expect(differences).toEqual([]);
    };

    await step('opens with every process running', () => {
      expect(health.processes.length).toBeGreaterThan(5);
      expect(health.processes.filter(({ state }) => state !== 'running')).toEqual([]);
    });

    await step('has the same tables as a new log, unless the format version has changed', async () => {
      const directory = freshDirectory();
      await (await openSqliteEventStore({ directory, clock: 'controlled' })).close();
      const released = layoutOf(join(server.directory, 'log'));
      const fresh = layoutOf(directory);
      rmSync(directory, { recursive: true });
      expect(fresh.format === released.format ? fresh : released).toEqual(released);
    });

    await step('gives the same answers to queries as that release did', () => expectSameAnswers(server));

    if (release === 'fa96beda')
      await step('has a value wherever that release had one, and the same cells in its downloads', async () => {
        expect([...(await findLostValues(server)), ...(await findChangedCells(server))]).toEqual([]);
      });

    await step('passes "jointly audit verify"', async () => {
      const { code, out } = await jointly(server.directory, ['audit', 'verify', server.directory]);
      expect([code, out]).toEqual([0, expect.stringContaining('No fault was found')]);
    });

    await step('has no field that answers INTERNAL, whoever asks', async () => {
      const failures: string[] = [];
      for (const [association, who] of Object.entries(askers[release]))
        failures.push(...(await failuresIn(server, association, who, schema)));
      expect(failures).toEqual([]);
    });

    let restarted = server;
    await step('gets no new event without processes.db, parks no process, and answers the same', async () => {
      const { directory } = server;
      await server.stop();
      for (const file of readdirSync(directory)) if (file.startsWith('processes.db')) rmSync(join(directory, file));
      const { length } = await eventsAfter(directory);
      const again = await releasedServer(release, directory);
      afterTest(() => again.server.stop());
      expect(again.health.processes.filter(({ state }) => state !== 'running')).toEqual([]);
      expect((await eventsAfter(directory)).slice(length)).toEqual([]);
      await expectSameAnswers(again.server);
      restarted = again.server;
    });

    // These come last, since the looks of an auditor are recorded.
    if (release === '8a6b21a3')
      await step('has the pinned calendars and figures of an auditor', () => expectPinnedValues(restarted));
    if (release === '7afe978b' || release === 'fa96beda')
      await step('has its pages and downloads at their addresses, in the sessions of before', async () => {
        expect(await differencesOfPages(release, restarted)).toEqual([]);
      });
  },
);

describe.each([
  ['f4bd5063', 'reop'],
  ['7afe978b', 'harbour'],
  ['fa96beda', 'harbour'],
] as const)('An audit export that commit %s wrote', (release, association) => {
  it('still verifies, with the key and the checkpoint that the auditor kept', async () => {
    const directory = releasedData(release);
    const [file, key, checkpoint] = [`${association}.ndjson`, 'log.key', 'kept.txt'].map((name) =>
      join(directory, 'export', name),
    );
    const { code, out } = await jointly(directory, [
      'audit',
      'verify',
      file!,
      '--key',
      key!,
      '--checkpoint',
      checkpoint!,
    ]);
    expect([code, out]).toEqual([0, expect.stringContaining('No fault was found')]);
  });
});

/** The number of a log's format, and its tables without comments. */
function layoutOf(directory: string): { readonly format: unknown; readonly tables: readonly string[] } {
  const db = openDatabase(join(directory, 'log.db'), { readonly: true });
  const tables = db
    .prepare<[], string>("SELECT sql FROM sqlite_master WHERE type = 'table' ORDER BY name")
    .pluck()
    .all();
  const format = db.pragma('user_version', { simple: true });
  db.close();
  return { format, tables: tables.map((sql) => sql.replace(/--.*/g, '')) };
}
