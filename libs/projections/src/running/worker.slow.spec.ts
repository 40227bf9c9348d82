import { setTimeout as sleep } from 'node:timers/promises';
import { resolve } from 'node:path';
import { openDatabase } from '@jointly/sqlite';
import { openSqliteEventStore, openSqliteFeed, type EventStore } from '@jointly/event-store';
import { ProjectionFaulted, ProjectionsFailed } from '../errors';
import { counted, counter, registry } from '../testing/fixture-log';
import { ledger, totals } from '../testing/fixture-projections';
import { openReadModel } from '../reading/open-read-model';
import { projectionPath } from '../folding/projection-file';
import { rebuildProjections } from '../rebuilding/rebuild';
import { contents, removeTemporaryDirectories, temporaryDirectory } from '../testing/fixture-run';
import { startProjections, type RunningProjections } from './worker';

// Threads run what is built.
const entry = resolve(__dirname, '../../../../dist/libs/projections/src/testing/counting.worker.js');

const start = (log: string, directory: string): Promise<RunningProjections> =>
  startProjections(entry, { log, directory }, [totals, ledger]);

async function append(store: EventStore, revision: number): Promise<bigint> {
  const stream = counter('sesame');
  const { position } = await store.append({ stream, expected: revision - 1, events: [counted(stream, revision, 5)] });
  return position;
}

afterAll(removeTemporaryDirectories);

describe('The projections in their worker thread', () => {
  it('fold each appended event, and a reader that waits for the event sees its row', async () => {
    const log = temporaryDirectory();
    const directory = temporaryDirectory();
    const store = await openSqliteEventStore({ directory: log, clock: 'controlled' });
    const running = await start(log, directory);
    for (let revision = 0; revision < 20; revision++) {
      const position = await append(store, revision);
      await running.status.waitFor(['totals', 'ledger'], position, 60_000);
      expect(contents(directory, ledger)['entries']).toHaveLength(revision + 1);
    }
    await running.stop();
    await store.close();
    expect(contents(directory, totals)['documents']).toMatchObject([{ sum: 100, sequence: 20 }]);
  });

  it('continue from their checkpoint after a restart', async () => {
    const log = temporaryDirectory();
    const directory = temporaryDirectory();
    const store = await openSqliteEventStore({ directory: log, clock: 'controlled' });
    for (let revision = 0; revision < 3; revision++) {
      const running = await start(log, directory);
      await running.status.waitFor(['totals'], await append(store, revision), 60_000);
      await running.stop();
    }
    await store.close();
    expect(contents(directory, totals)['documents']).toMatchObject([{ sum: 15 }]);
  });

  it('rebuild a read model’s file from the log when a reader reports it as damaged', async () => {
    const log = temporaryDirectory();
    const directory = temporaryDirectory();
    const store = await openSqliteEventStore({ directory: log, clock: 'controlled' });
    const { status, stop } = await start(log, directory);
    await status.waitFor(['totals', 'ledger'], await append(store, 0), 60_000);
    const whole = contents(directory, totals);
    const database = openReadModel(directory, totals, status);
    status.reportDamage('totals');
    expect(status.all()).toMatchObject([
      { state: 'catching-up', lagEvents: 1, error: 'Its file was damaged and is being made again from the log.' },
      { state: 'running', lagEvents: 0 },
    ]);
    await status.waitFor(['totals'], 0n, 60_000);
    expect([status.timesRemade('totals'), contents(directory, totals)]).toEqual([1, whole]);
    expect(await database.selectFrom('documents').selectAll().execute()).toHaveLength(1);
    await status.waitFor(['totals'], await append(store, 1), 60_000);
    expect(status.all()[0]).not.toHaveProperty('error');
    // The answer before this event was kept.
    const rows = await database.selectFrom('documents').selectAll().execute();
    expect(rows).toEqual(contents(directory, totals)['documents']);
    await database.destroy();
    await stop();
    await store.close();
  });

  it('take over a file that was rebuilt meanwhile, and readers get its rows', async () => {
    const log = temporaryDirectory();
    const directory = temporaryDirectory();
    const store = await openSqliteEventStore({ directory: log, clock: 'controlled' });
    const { status, stop } = await start(log, directory);
    await status.waitFor(['totals'], await append(store, 0), 60_000);
    openDatabase(projectionPath(directory, totals)).exec('UPDATE documents SET sum = 999').close();
    const database = openReadModel(directory, totals, status);
    const feed = openSqliteFeed(log);
    const sums = () => database.selectFrom('documents').select('sum').execute();
    expect(await sums()).toEqual([{ sum: 999 }]);
    await rebuildProjections({ feed, registry, directory, projections: [totals], isInUse: true });
    while (status.timesRemade('totals') === 0) await sleep(20);
    expect([await sums(), status.hasStarted]).toEqual([[{ sum: 5 }], true]);
    await status.waitFor(['totals', 'ledger'], await append(store, 1), 60_000);
    expect(await sums()).toEqual([{ sum: 10 }]);
    await Promise.all([database.destroy(), stop(), feed.close(), store.close()]);
  });

  it('reject waiting readers when they are stopped', async () => {
    const log = temporaryDirectory();
    const directory = temporaryDirectory();
    await (await openSqliteEventStore({ directory: log, clock: 'controlled' })).close();
    const { status, stop } = await start(log, directory);
    const waiting = status.waitFor(['totals'], 1n, 20_000).catch((error: unknown) => error);
    await stop();
    expect(await waiting).toBeInstanceOf(ProjectionFaulted);
  });

  it('refuse to start on another log, and tell the operator to rebuild', async () => {
    const first = temporaryDirectory();
    const second = temporaryDirectory();
    const directory = temporaryDirectory();
    for (const log of [first, second])
      await (await openSqliteEventStore({ directory: log, clock: 'controlled' })).close();
    await (await start(first, directory)).stop();
    const refused = await start(second, directory).catch((error: unknown) => error);
    expect(refused).toBeInstanceOf(ProjectionsFailed);
    expect((refused as Error).message).toMatch(
      /belongs to the log .* until JOINTLY_EVENT_STORE_URL names the new place\. Run `jointly projections rebuild`/,
    );
  });

  it('fail to start with the cause if their worker file can’t be loaded', async () => {
    await expect(startProjections('/nowhere/at/all.js', {}, [totals])).rejects.toThrow(/Cannot find module/);
  });
});
