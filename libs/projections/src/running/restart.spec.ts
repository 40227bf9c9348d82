import { withoutGaps } from './count-events';
import { ProjectionFaulted } from '../errors';
import type { AnyProjection } from '../projection';
import { runProjections } from './run';
import { ProjectionStatus } from '../reading/status';
import { counter, logOf, registry, type FixtureLog } from '../testing/fixture-log';
import { superstitious } from '../testing/fixture-projections';
import { foldAll, removeTemporaryDirectories, temporaryDirectory } from '../testing/fixture-run';

afterAll(removeTemporaryDirectories);

/** Starts as a server does, and goes on until the projection has stopped. Then a reader asks for it. */
async function readAfterStart(feed: FixtureLog, directory: string, projection: AnyProjection): Promise<void> {
  const endAtStart = await feed.head();
  const stop = new AbortController();
  const status = new ProjectionStatus([projection], undefined, undefined, { endAtStart, count: withoutGaps });
  await runProjections({
    ...{ feed, registry, directory, projections: [projection], signal: stop.signal },
    onProgress(report) {
      status.report(report);
      if (report.projections[0]!.state === 'stopped') stop.abort();
    },
  });
  await status.waitFor([projection.name], 0n, 0);
}

describe('A read model that has stopped', () => {
  it('refuses reads after every restart if it never reached the end of the log', async () => {
    const log = logOf([1, 2, 13, 4], 1);
    const directory = temporaryDirectory();
    for (let starts = 0; starts < 2; starts++)
      await expect(readAfterStart(log, directory, superstitious)).rejects.toBeInstanceOf(ProjectionFaulted);
  });

  it('shows its last good state after a restart, if it had been complete', async () => {
    const log = logOf([1, 2], 1);
    const directory = temporaryDirectory();
    await foldAll(log, directory, [superstitious]);
    for (const amount of [3, 13]) log.count(counter('c0'), amount);
    for (let starts = 0; starts < 2; starts++)
      await expect(readAfterStart(log, directory, superstitious)).resolves.toBeUndefined();
  });

  it('refuses reads after a restart if it had only reached the end of an incomplete copy of the log', async () => {
    const log = logOf([1, 2], 1);
    const directory = temporaryDirectory();
    const stop = new AbortController();
    await runProjections({
      ...{ feed: log, registry, directory, projections: [superstitious], endAtStart: 4n, signal: stop.signal },
      onProgress: ({ projections }) => void (projections[0]!.position === 2n && stop.abort()),
    });
    for (const amount of [13, 4]) log.count(counter('c0'), amount);
    await expect(readAfterStart(log, directory, superstitious)).rejects.toBeInstanceOf(ProjectionFaulted);
  });
});
