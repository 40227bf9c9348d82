import { readdirSync } from 'node:fs';
import { openDatabase } from '@jointly/sqlite';
import * as fc from 'fast-check';
import { LogBehindReadModel } from '../errors';
import { projectionPath } from '../folding/projection-file';
import { rebuildProjections } from './rebuild';
import { counter, FixtureLog, logOf, numbers, registry } from '../testing/fixture-log';
import { grandTotals, ledger, superstitious, totals } from '../testing/fixture-projections';
import { contents, foldAll, removeTemporaryDirectories, temporaryDirectory } from '../testing/fixture-run';

const projections = [totals, ledger];

afterAll(removeTemporaryDirectories);

describe('The read models after a restore of the log', () => {
  const refusal = async (log: FixtureLog): Promise<unknown> => {
    const directory = temporaryDirectory();
    await foldAll(logOf([1, 2, 3, 4, 5]), directory, projections);
    const before = contents(directory, totals);
    const refused = await foldAll(log, directory, projections).catch((error: unknown) => error);
    expect(contents(directory, totals)).toEqual(before);
    return refused;
  };

  it.each([
    [
      'to before the checkpoint',
      logOf([1, 2, 3]),
      /has reached position 5, and the log ends at 3\. If EventStoreDB was restored .* `jointly store restored`/,
    ],
    [
      'and has outgrown the checkpoint since',
      logOf([1, 2, 3, 4, 50, 60]),
      /at position 5 the log now holds another event\. If EventStoreDB was restored .* `jointly store restored`/,
    ],
    [
      'in another epoch',
      new FixtureLog({ logId: 'log-1', restoreEpoch: 1, clock: 'controlled' }),
      /the log was restored from a backup since\. Run `jointly projections rebuild`/,
    ],
    [
      'as another log',
      new FixtureLog({ logId: 'log-2', restoreEpoch: 0, clock: 'controlled' }),
      /belongs to the log log-1/,
    ],
  ])('refuse a log that is restored %s, and the error names "jointly projections rebuild"', async (_how, log, why) => {
    const error = await refusal(log);
    expect(error).toBeInstanceOf(LogBehindReadModel);
    expect((error as Error).message).toMatch(why);
    expect((error as Error).message).toContain('jointly projections rebuild');
  });

  it('follow the restored log after a rebuild', async () => {
    const directory = temporaryDirectory();
    await foldAll(logOf([1, 2, 3, 4, 5]), directory, projections);
    const restored = logOf([1, 2, 3]);
    await rebuildProjections({ feed: restored, registry, directory, projections });
    const { projections: status } = await foldAll(restored, directory, projections);
    expect(status.map(({ position }) => position)).toEqual([3n, 3n]);
  });
});

describe('A rebuild', () => {
  it('gives the same rows as live folding, for any history, batch sizes and restarts', async () => {
    const projections = [totals, ledger, grandTotals];
    const history = fc.array(fc.record({ stream: fc.nat(4), amount: fc.integer({ min: 0, max: 99 }) }), {
      maxLength: 40,
    });
    await fc.assert(
      fc.property(
        history,
        fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1, maxLength: 4 }),
        async (events, stops) => {
          const live = temporaryDirectory();
          const rebuilt = temporaryDirectory();
          const log = new FixtureLog();
          for (const [i, { stream, amount }] of events.entries()) {
            log.count(counter(`c${stream}`, stream % 2 ? 'reop' : 'samara'), amount);
            if (i % 10 === 9) await foldAll(log, live, projections, stops[i % stops.length]);
          }
          await foldAll(log, live, projections, stops[0]);
          const few = { batchSize: 11, heldDocuments: 2 };
          await rebuildProjections({ feed: log, registry, directory: rebuilt, projections, ...few });
          for (const projection of projections)
            expect(contents(rebuilt, projection)).toEqual(contents(live, projection));
          for (const association of ['reop', 'samara']) {
            const own = events.filter(({ stream }) => (stream % 2 ? 'reop' : 'samara') === association);
            const sum = own.reduce((events, { amount }) => events + amount, 0);
            const kept = contents(live, grandTotals)['all'] as { key: string; document: string }[];
            expect(kept.find(({ key }) => key === association)?.document).toBe(
              own.length > 0 ? JSON.stringify({ sum }) : undefined,
            );
          }
        },
      ),
      { numRuns: 25 },
    );
  });

  it('replaces damaged rows, and reports its position after each batch', async () => {
    const directory = temporaryDirectory();
    const log = logOf(numbers(10));
    await foldAll(log, directory, projections);
    const good = contents(directory, totals);
    const damaged = openDatabase(projectionPath(directory, totals));
    damaged.exec(`UPDATE documents SET document = '{}'`);
    damaged.close();
    const steps: bigint[] = [];
    const onProgress = ({ position }: { position: bigint }): unknown => steps.push(position);
    await rebuildProjections({ feed: log, registry, directory, projections, batchSize: 4, onProgress });
    expect(contents(directory, totals)).toEqual(good);
    expect(steps).toEqual([4n, 8n, 10n]);
  });

  it('includes the events that are recorded meanwhile', async () => {
    const directory = temporaryDirectory();
    const log = logOf(numbers(8));
    const onProgress = ({ position }: { position: bigint }): void => {
      if (position === 4n) for (const amount of numbers(6)) log.count(counter('c0'), amount);
    };
    await rebuildProjections({ feed: log, registry, directory, projections, batchSize: 4, onProgress });
    expect(contents(directory, totals)['checkpoint']).toMatchObject([{ position: '14' }]);
  });

  it('leaves the file of a projection whose fold fails, and rebuilds the others', async () => {
    const directory = temporaryDirectory();
    const log = logOf([1, 2]);
    await foldAll(log, directory, [totals, superstitious]);
    const before = contents(directory, superstitious);
    log.count(counter('c0'), 13);
    const rebuilding = rebuildProjections({ feed: log, registry, directory, projections: [totals, superstitious] });
    await expect(rebuilding).rejects.toThrow('superstitious has stopped');
    expect(contents(directory, superstitious)).toEqual(before);
    expect(contents(directory, totals)['checkpoint']).toMatchObject([{ position: '3' }]);
    expect(readdirSync(directory).filter((name) => name.includes('rebuild'))).toEqual([]);
  });
});
