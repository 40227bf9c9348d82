import { openDatabase } from '@jointly/sqlite';
import { defineProjection, type AnyProjection, type Recorded } from './projection';
import { projectionPath } from './folding/projection-file';
import { runProjections } from './running/run';
import { logOf, numbers, registry, type Counted, type FixtureLog } from './testing/fixture-log';
import { ledger, totals } from './testing/fixture-projections';
import { foldAll, removeTemporaryDirectories, temporaryDirectory } from './testing/fixture-run';

afterAll(removeTemporaryDirectories);

function hasIndex(directory: string, projection: AnyProjection): boolean {
  const database = openDatabase(projectionPath(directory, projection), { readonly: true });
  const found = database.prepare(`SELECT 1 FROM sqlite_schema WHERE name = 'entries_0'`).get();
  database.close();
  return found !== undefined;
}

/** Folds ten events at a time until the last projection is at `end`. Returns whether it had its index after each batch. */
async function indexedAt(feed: FixtureLog, directory: string, projections: readonly AnyProjection[], end: bigint) {
  const seen = new Map<bigint, boolean>();
  const stop = new AbortController();
  await runProjections({
    ...{ feed, registry, directory, projections, batchSize: 10, signal: stop.signal },
    onProgress(report) {
      const { position } = report.projections.at(-1)!;
      if (position > 0n && !seen.has(position)) seen.set(position, hasIndex(directory, projections.at(-1)!));
      if (position >= end) stop.abort();
    },
  });
  return [...seen.values()];
}

describe('Indexes of read models on a long log', () => {
  it('are created just before the first start reaches the end of the log', async () => {
    expect(await indexedAt(logOf(numbers(30)), temporaryDirectory(), [ledger], 30n)).toEqual([false, false, true]);
  });

  it('are created by the next start if the first one was interrupted', async () => {
    const log = logOf(numbers(40));
    const directory = temporaryDirectory();
    expect(await indexedAt(log, directory, [ledger], 20n)).toEqual([false, false]);
    await foldAll(log, directory, [ledger]);
    expect(hasIndex(directory, ledger)).toBe(true);
  });

  it('exist from the beginning for a read model that is rebuilt beside running ones', async () => {
    const log = logOf(numbers(100));
    const directory = temporaryDirectory();
    await foldAll(log, directory, [totals]);
    expect(await indexedAt(log, directory, [totals, ledger], 100n)).not.toContain(false);
  });

  it('are created before the end of the log if an event handler has to search their table', async () => {
    const amending = defineProjection({
      ...ledger,
      fold({ data }: Recorded<Counted>, { entries }) {
        if (data.amount === 15) entries.amend({ amount: 1 }, (row) => row);
      },
    });
    expect(await indexedAt(logOf(numbers(30)), temporaryDirectory(), [amending], 30n)).toEqual([false, true, true]);
  });
});
