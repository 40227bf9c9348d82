import { associationId } from '@jointly/kernel';
import { withoutGaps } from './count-events';
import { ProjectionFaulted } from '../errors';
import type { AnyProjection } from '../projection';
import { runProjections } from './run';
import { ProjectionStatus } from '../reading/status';
import { counter, logOf, registry, type FixtureLog } from '../testing/fixture-log';
import { superstitious } from '../testing/fixture-projections';
import { foldAll, removeTemporaryDirectories, temporaryDirectory } from '../testing/fixture-run';

afterAll(removeTemporaryDirectories);

/** Starts as a server does, and goes on until the end of the log. */
async function statusAfterStart(feed: FixtureLog, directory: string, projection: AnyProjection) {
  const endAtStart = await feed.head();
  const stop = new AbortController();
  const status = new ProjectionStatus([projection], undefined, undefined, { endAtStart, count: withoutGaps });
  await runProjections({
    ...{ feed, registry, directory, projections: [projection], signal: stop.signal },
    onProgress(report) {
      status.report(report);
      if (report.projections[0]!.position === endAtStart) stop.abort();
    },
  });
  return status;
}

test('A read model that has stopped refuses that association after every restart, and answers the others', async () => {
  const log = logOf([1, 2], 1);
  const directory = temporaryDirectory();
  await foldAll(log, directory, [superstitious]);
  for (const amount of [13, 3]) log.count(counter('c0'), amount);
  for (let starts = 0; starts < 2; starts++) {
    const status = await statusAfterStart(log, directory, superstitious);
    const readFor = (association: string) => () => status.requireWhole(superstitious.name, associationId(association));
    expect(status.all()).toMatchObject([{ state: 'stopped', error: 'Error: 13 brings bad luck.' }]);
    expect(readFor('reop')).toThrow(ProjectionFaulted);
    expect(readFor('samara')).not.toThrow();
    status.stopped('The thread has ended.');
    expect(readFor('samara')).toThrow(ProjectionFaulted);
  }
});

test('A restart tries only the faulty event, as long as that still fails', async () => {
  const log = logOf([1, 2, 13, 4], 1);
  const directory = temporaryDirectory();
  await foldAll(log, directory, [superstitious]);
  const fold = jest.fn(superstitious.fold);
  await statusAfterStart(log, directory, { ...superstitious, fold });
  expect(fold).toHaveBeenCalledTimes(1);
});
