import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { openDatabase } from '@jointly/sqlite';
import { openMemoryEventStore } from '@jointly/event-store/testing';
import { associationId } from '@jointly/kernel';
import { AnswerCache, openReadModel, projectionPath, rebuildProjections } from '@jointly/projections';
import type { AnyProjection, AnyTable } from '@jointly/projections';
import { openReadModels, readModels } from './read-models';
import { Reader } from './reader';
import { registry, temporaryDirectory } from './testing/look-at';

/** Their keys lie next to each other. */
const associations = ['reop', 'reop_north', 'reop0'].map(associationId);
const directory = temporaryDirectory();
const neverChanging = { position: () => 0n };

/** Gives each association one row in each table. The rows have the same id and the same values. */
function fill(model: AnyProjection): void {
  const database = openDatabase(projectionPath(directory, model));
  for (const table of Object.keys(model.tables)) {
    const columns = database.prepare('SELECT name FROM pragma_table_info(?)').pluck().all(table) as string[];
    const insert = database.prepare(`INSERT INTO "${table}" VALUES (${columns.map(() => '?').join()})`);
    for (const association of associations) {
      const document = JSON.stringify({ id: 'same', association });
      const row: Record<string, string> = { key: `${association}/same`, association, document };
      insert.run(columns.map((column) => row[column] ?? 1));
    }
  }
  database.close();
}

/** Reads a table in each way that a reader offers for it. */
async function readInAllWays(reader: Reader<AnyProjection>, name: string, { kind, columns }: AnyTable) {
  const table = name as never;
  const page = { first: 9 };
  const rows = reader.from(table).selectAll().execute();
  if (kind === 'rows') return [await rows];
  const pages = 'since' in columns ? [reader.oldestFirst(table, page), reader.newestFirst(table, page)] : [];
  return Promise.all([
    rows,
    reader.fromKeys(table).selectAll().execute(),
    reader.get(table, 'same').then((found) => [found]),
    reader.byIds(table, ['same']),
    reader.find(table),
    reader.find(table, { association: 'reop' }),
    reader.mentioning(table, 'same'),
    reader.cached(['find', name], () => reader.find(table)),
    ...pages.map(async (found) => (await found).entries),
  ]);
}

beforeAll(async () => {
  const feed = openMemoryEventStore({ clock: 'controlled' });
  await rebuildProjections({ feed, registry, directory, projections: readModels });
  readModels.forEach(fill);
});

describe('An association can’t read another association’s rows', () => {
  it.each(readModels)('in any table of $name', async (model) => {
    const database = openReadModel(directory, model);
    const cache = new AnswerCache(neverChanging);
    for (const association of associations) {
      const reader = new Reader(model, database, association, cache);
      for (const [name, table] of Object.entries<AnyTable>(model.tables)) {
        for (const found of await readInAllWays(reader, name, table)) expect(found).toMatchObject([{ association }]);
        expect(await reader.count(name as never, {})).toBe(1);
      }
    }
    await database.destroy();
  });

  it('in a cached answer of its queries', async () => {
    const files = openReadModels(directory, neverChanging);
    for (const association of associations) {
      const { entries } = await files.of(association).bulkPurchases.actions({ first: 9 });
      expect(entries).toMatchObject([{ association }]);
    }
    await files.close();
  });

  it('through raw SQL, since no query names a table without the Reader', () => {
    const sources = readdirSync(__dirname, { recursive: true, encoding: 'utf8' })
      .map((path) => path.replaceAll(sep, '/'))
      .filter((path) => /\/.*(?<!\.spec)\.ts$/.test(path));
    const namesTable = /\b(FROM|JOIN) (?!json_each|\$)|\.selectFrom\(|\bKysely</;
    expect(sources.filter((path) => namesTable.test(readFileSync(join(__dirname, path), 'utf8')))).toEqual([]);
  });
});
