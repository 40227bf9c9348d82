import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { buildSchema, findBreakingChanges, type GraphQLSchema } from 'graphql';
import { openSqliteEventStore } from '@jointly/event-store';
import { jointly } from '../journeys/command-line';
import { freshDirectory, type SpawnedServer } from '../journeys/spawned-server';
import { eventsAfter } from '../journeys/starting-over';
import { failuresIn } from './failures';
import { differencesAt, isCorrected, questions, releasedData, releasedSchema, releasedServer } from './release';

const root = join(__dirname, '../..');
const schema = buildSchema(readFileSync(join(root, 'schema.graphql'), 'utf8'));

/** Where the API does not keep what another schema promised. */
const broken = (promised: GraphQLSchema): string[] =>
  findBreakingChanges(promised, schema)
    .filter(({ type, description }) => !isCorrected(`schema ${type}`, description))
    .map(({ description }) => description);

describe('The API of commit 8a6b21a3', () => {
  it('is kept: what has to go is marked @deprecated first, with what to use instead', () => {
    expect(broken(releasedSchema())).toEqual([]);
  });

  it('is compared: a field that is missing would be found', () => {
    expect(broken(buildSchema('type Query { gone: Int }'))).toEqual(['Query.gone was removed.']);
  });
});

describe('The data of commit 8a6b21a3', () => {
  let server: SpawnedServer;
  let health: Awaited<ReturnType<typeof releasedServer>>['health'];

  beforeAll(async () => ({ server, health } = await releasedServer()));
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

  it.each(questions)('gives the same answer: $name', async (question) => {
    expect(await differencesAt(server, question)).toEqual([]);
  });

  it('holds when an auditor verifies it, by the rules of its time', async () => {
    const { code, out } = await jointly(server.directory, ['audit', 'verify', server.directory]);
    expect([code, out]).toEqual([0, expect.stringContaining('No fault was found')]);
  });

  it('has no field that answers INTERNAL, whoever asks', async () => {
    const failures: string[] = [];
    for (const association of ['reop', 'atuntaqui', 'adiyaman', 'bosawas', 'pressers', 'samara', 'medina'])
      failures.push(...(await failuresIn(server, association, schema)));
    expect(failures).toEqual([]);
  });
});

describe('The data of commit 8a6b21a3 without processes.db', () => {
  it('gets no new event, parks no process, and gives the same answers', async () => {
    const directory = releasedData();
    rmSync(join(directory, 'processes.db'));
    const { length } = await eventsAfter(directory);
    const { server, health } = await releasedServer(directory);
    expect(health.processes.filter(({ state }) => state !== 'running')).toEqual([]);
    expect((await eventsAfter(directory)).slice(length)).toEqual([]);
    for (const question of questions) expect(await differencesAt(server, question)).toEqual([]);
    await server.stop();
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
