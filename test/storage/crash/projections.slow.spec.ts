import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openDatabase } from '@jointly/sqlite';
import { openSqliteEventStore, openSqliteFeed } from '@jointly/event-store';
import { allEvents } from '@jointly/domain';
import { EventRegistry } from '@jointly/kernel';
import { projectionPath, rebuildProjections } from '@jointly/projections';
import { readModels } from '@jointly/read-models';
import { settledPurchases } from '../../bench/history';
import { write } from '../../bench/write';
import { isLongRun, longRounds } from '../../support/harness/long-run';

const rounds = isLongRun ? longRounds : 2;

let directory: string;
beforeAll(async () => void (directory = await mkdtemp(join(tmpdir(), 'jointly-crash-'))));
afterAll(() => rm(directory, { recursive: true }));

/** Folds until it is killed after so many transactions, or is done. Returns whether it was killed. */
async function fold(log: string, read: string, transactions = Infinity): Promise<boolean> {
  const child = fork(join(__dirname, 'projections-process.cjs'), [log, read, String(transactions)]);
  const exit = once(child, 'exit') as Promise<[code: number | null]>;
  let done = 0;
  child.on('message', () => void (++done > transactions && child.kill('SIGKILL')));
  const [code] = await exit;
  if (code !== null) expect(code).toBe(0);
  return code === null;
}

function contents(read: string): unknown {
  return readModels.map((projection) => {
    const database = openDatabase(projectionPath(read, projection), { readonly: true });
    const tables = ['checkpoint', ...Object.keys(projection.tables)];
    const found = tables.map((table) => database.prepare(`SELECT * FROM "${table}" ORDER BY 1, 2, 3`).all());
    database.close();
    return [projection.name, found];
  });
}

test(`after ${rounds} kills (kill -9), the read models equal those of a rebuild`, async () => {
  const [log, read, anew] = ['log', 'read', 'anew'].map((name) => join(directory, name)) as [string, string, string];
  const store = await openSqliteEventStore({ directory: log, clock: 'controlled' });
  await write(store, settledPurchases(5, 2 * rounds));
  await store.close();

  let killed = 0;
  for (let round = 0; round < rounds; round++) killed += Number(await fold(log, read, 1 + Math.random() * 20));
  expect(killed).toBeGreaterThan(0);
  expect(await fold(log, read)).toBe(false);

  const feed = openSqliteFeed(log);
  const registry = new EventRegistry(allEvents);
  await rebuildProjections({ feed, registry, directory: anew, projections: readModels });
  await feed.close();
  expect(contents(read)).toEqual(contents(anew));
});
