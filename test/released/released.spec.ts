import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { buildSchema, findBreakingChanges, type GraphQLSchema } from 'graphql';
import { openSqliteEventStore } from '@jointly/event-store';
import { jointly } from '../harness/command-line';
import { freshDirectory, type SpawnedServer } from '../harness/spawned-server';
import { eventsAfter } from '../harness/starting-over';
import { failuresIn } from './failures';
import {
  differencesAt,
  isCorrected,
  questionsOf,
  releasedData,
  releasedSchema,
  releasedServer,
  releases,
  type Release,
} from './release';

const root = join(__dirname, '../..');
const schema = buildSchema(readFileSync(join(root, 'schema.graphql'), 'utf8'));

/** Where every field is asked. The data of f4bd5063 has what was new in that release in one association. */
const askedWhole: Record<Release, readonly string[]> = {
  '8a6b21a3': ['reop', 'atuntaqui', 'adiyaman', 'bosawas', 'pressers', 'samara', 'medina'],
  f4bd5063: ['reop'],
};

/** Where the API does not keep what another schema promised. */
const broken = (release: Release, promised: GraphQLSchema): string[] =>
  findBreakingChanges(promised, schema)
    .filter(({ type, description }) => !isCorrected(release, `schema ${type}`, description))
    .map(({ description }) => description);

describe.each(releases)('The API of commit %s', (release) => {
  it('is kept: what has to go is marked @deprecated first, with what to use instead', () => {
    expect(broken(release, releasedSchema(release))).toEqual([]);
  });

  it('check would fail for a missing field', () => {
    expect(broken(release, buildSchema('type Query { gone: Int }'))).toEqual(['Query.gone was removed.']);
  });
});

describe.each(releases)('The data of commit %s', (release) => {
  let server: SpawnedServer;
  let health: Awaited<ReturnType<typeof releasedServer>>['health'];

  beforeAll(async () => ({ server, health } = await releasedServer(release)));
  afterAll(() => server.discard());

  it('opens whole: every projection and process goes through its log', () => {
    expect(health.processes.length).toBeGreaterThan(5);
    expect(health.processes.filter(({ state }) => state !== 'running')).toEqual([]);
  });

  it('has the tables of a new log, as long as the format’s number is the same', async () => {
    const directory = freshDirectory();
    await (await openSqliteEventStore({ directory, clock: 'controlled' })).close();
    const [released, fresh] = [layoutOf(join(server.directory, 'log')), layoutOf(directory)];
    rmSync(directory, { recursive: true });
    expect(fresh.format === released.format ? fresh : released).toEqual(released);
  });

  it.each(questionsOf(release))('gives the same answer: $name', async (question) => {
    expect(await differencesAt(server, question)).toEqual([]);
  });

  it('holds when an auditor verifies it, by the rules of its time', async () => {
    const { code, out } = await jointly(server.directory, ['audit', 'verify', server.directory]);
    expect([code, out]).toEqual([0, expect.stringContaining('No fault was found')]);
  });

  it('has no field that answers INTERNAL, whoever asks', async () => {
    const failures: string[] = [];
    for (const association of askedWhole[release]) failures.push(...(await failuresIn(server, association, schema)));
    expect(failures).toEqual([]);
  });
});

describe.each(releases)('The data of commit %s without processes.db', (release) => {
  it('gets no new event, parks no process, and gives the same answers', async () => {
    const directory = releasedData(release);
    rmSync(join(directory, 'processes.db'));
    const { length } = await eventsAfter(directory);
    const { server, health } = await releasedServer(release, directory);
    expect(health.processes.filter(({ state }) => state !== 'running')).toEqual([]);
    expect((await eventsAfter(directory)).slice(length)).toEqual([]);
    for (const question of questionsOf(release)) expect(await differencesAt(server, question)).toEqual([]);
    await server.stop();
  });
});

describe('An audit export that commit f4bd5063 wrote', () => {
  it('still verifies, with the key and the checkpoint that the auditor kept', async () => {
    const directory = releasedData('f4bd5063');
    const [file, key, checkpoint] = ['reop.ndjson', 'log.key', 'kept.txt'].map((name) =>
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
  const db = new Database(join(directory, 'log.db'), { readonly: true });
  const tables = db
    .prepare<[], string>("SELECT sql FROM sqlite_master WHERE type = 'table' ORDER BY name")
    .pluck()
    .all();
  const format = db.pragma('user_version', { simple: true });
  db.close();
  return { format, tables: tables.map((sql) => sql.replace(/--.*/g, '')) };
}
