import { runProjections } from './run';
import type { ProgressReport, ProjectionOptions } from './run-options';
import { counter, logOf, numbers, registry, type FixtureLog } from '../testing/fixture-log';
import { derived, ledger, superstitious, totals } from '../testing/fixture-projections';
import { contents, foldAll, removeTemporaryDirectories, temporaryDirectory } from '../testing/fixture-run';

afterAll(removeTemporaryDirectories);

const positionsIn = ({ projections }: ProgressReport): number[] => projections.map(({ position }) => Number(position));

/** Only `totals` is up to date. One event is added with each of the first 60 reports. @returns the positions in each */
async function afterUpdate(log: FixtureLog, options: Pick<ProjectionOptions, 'projections' | 'first'>) {
  const directory = temporaryDirectory();
  await foldAll(log, directory, [totals]);
  const seen = [] as number[][];
  const stop = new AbortController();
  const end = (await log.head()) + 60n;
  const onProgress = (report: ProgressReport): void => {
    if (seen.push(positionsIn(report)) <= 60) log.count(counter('new'), 1);
    if (report.projections.every(({ position, state }) => position === end || state === 'stopped')) stop.abort();
  };
  await runProjections({ ...options, feed: log, registry, directory, batchSize: 10, onProgress, signal: stop.signal });
  return { directory, seen };
}

describe('While one read model is rebuilt', () => {
  it('the other read models keep processing new events', async () => {
    const log = logOf(numbers(200));
    const { directory, seen } = await afterUpdate(log, { projections: [totals, ledger] });
    expect(seen.some(([current, late]) => current! > 200 && late! < 100)).toBe(true);
    const fresh = temporaryDirectory();
    await foldAll(log, fresh, [totals, ledger]);
    for (const one of [totals, ledger]) expect(contents(directory, one)).toEqual(contents(fresh, one));
  });

  it('the read model that all queries need is built first', async () => {
    const { seen } = await afterUpdate(logOf(numbers(200)), {
      projections: [totals, ledger, derived],
      first: 'derived',
    });
    expect(seen.find(([, , first]) => first! >= 200)![1]).toBe(0);
  });

  it('the others go on if the rebuild meets a faulty event', async () => {
    const { seen } = await afterUpdate(logOf(numbers(200)), { projections: [totals, superstitious] });
    expect(seen.at(-1)).toEqual([260, 260]);
  });
});
