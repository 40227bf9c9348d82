import { openDatabase } from '@jointly/sqlite';
import { OwnershipLost } from './errors';
import type { Recorded } from './projection';
import { projectionPath, ProjectionFile } from './folding/projection-file';
import { openReadModel } from './reading/open-read-model';
import type { ProgressReport } from './running/run-options';
import { counter, FixtureLog, logOf, numbers } from './testing/fixture-log';
import { derivations, derived, ledger, totals } from './testing/fixture-projections';
import { contents, foldAll, removeTemporaryDirectories, start, temporaryDirectory } from './testing/fixture-run';

const projections = [totals, ledger];

afterAll(removeTemporaryDirectories);

describe('A projection', () => {
  it('stores documents that a query can filter by their declared columns', async () => {
    const directory = temporaryDirectory();
    const log = new FixtureLog();
    log.count(counter('sesame'), 5);
    log.count(counter('niger'), 1);
    log.count(counter('sesame'), 7);
    await foldAll(log, directory, projections);
    const database = openReadModel(directory, totals);
    const found = await database.selectFrom('documents').selectAll().where('sum', '>', 5).execute();
    await database.destroy();
    expect(found).toEqual([
      {
        key: 'reop/counter-reop.sesame',
        association: 'reop',
        sequence: 3,
        document: '{"stream":"counter-reop.sesame","sum":12,"events":2}',
        sum: 12,
      },
    ]);
  });

  it('is given the stream’s state before and after each event, within a batch and after a restart', async () => {
    const directory = temporaryDirectory();
    const log = logOf([1, 2, 3, 4], 1);
    log.count(counter('c0', 'samara'), 10);
    await foldAll(log, directory, projections);
    log.count(counter('c0', 'samara'), 20);
    await foldAll(log, directory, projections);
    const entries = contents(directory, ledger)['entries'] as { amount: number; sumBefore: number; sumAfter: number }[];
    const samara = entries.filter(({ amount }) => [1, 3, 10, 20].includes(amount));
    expect(samara.map(({ sumBefore, sumAfter }) => [sumBefore, sumAfter])).toEqual([
      [0, 1],
      [1, 4],
      [4, 14],
      [14, 34],
    ]);
  });

  it('does not read a stream again while it follows it', async () => {
    const log = logOf(numbers(50), 3);
    const directory = temporaryDirectory();
    await foldAll(log, directory, projections, 7);
    expect(log.streamReads).toBe(0);
  });

  it('computes a derived document once per batch of events, with the same result for any batch size', async () => {
    const once = temporaryDirectory();
    const often = temporaryDirectory();
    const log = logOf([1, 2, 3, 4], 1);
    derivations.count = 0;
    await foldAll(log, once, [derived]);
    expect(derivations.count).toBe(2);
    await foldAll(log, often, [derived], 1);
    expect(derivations.count).toBe(2 + 4);
    expect(contents(once, derived)).toEqual(contents(often, derived));
  });

  it('that is added later ends with the same rows as if it had run from the start', async () => {
    const apart = temporaryDirectory();
    const together = temporaryDirectory();
    await foldAll(logOf(numbers(6)), apart, [totals]);
    const log = logOf(numbers(9));
    await foldAll(log, apart, projections, 4);
    await foldAll(log, together, projections);
    for (const projection of projections) expect(contents(apart, projection)).toEqual(contents(together, projection));
  });

  it('has the state "running" as soon as it has reached the end of the log', async () => {
    const directory = temporaryDirectory();
    const log = logOf([1, 2]);
    await foldAll(log, directory, projections);
    const run = start(log, directory, projections);
    const isLive = ({ projections: status }: ProgressReport): boolean =>
      status.every(({ state }) => state === 'running');
    const report = await run.until(isLive);
    await run.stop();
    expect(report.projections.map(({ position }) => position)).toEqual([2n, 2n]);
  });

  it('saves its checkpoint only now and then while it skips events that do not concern it', async () => {
    const directory = temporaryDirectory();
    const commit = jest.spyOn(ProjectionFile.prototype, 'commit');
    const idle = { ...totals, categories: ['other'] };
    await foldAll(logOf(numbers(60)), directory, [idle], 1);
    const written = commit.mock.calls.length;
    commit.mockRestore();
    expect(written).toBeLessThan(30);
    expect(contents(directory, idle)['checkpoint']).toMatchObject([{ position: '60' }]);
  });

  it('starts empty under a new version, without touching the file of the old one', async () => {
    const directory = temporaryDirectory();
    const log = logOf([1, 2]);
    await foldAll(log, directory, [totals]);
    const old = contents(directory, totals);
    const next = { ...totals, foldVersion: 2 };
    await foldAll(log, directory, [next]);
    expect(contents(directory, next)).toEqual(old);
    expect(contents(directory, totals)).toEqual(old);
  });
});

describe('The guarantee that a projection folds each event exactly once', () => {
  const log = logOf(numbers(24));

  it.each(numbers(11))('holds when the projector stops after batch %i and starts again', async (batches) => {
    const whole = temporaryDirectory();
    const broken = temporaryDirectory();
    await foldAll(log, whole, projections);
    const run = start(log, broken, projections, 2);
    await run.until(({ projections: [first] }) => first!.position >= BigInt(2 * batches));
    await run.stop();
    await foldAll(log, broken, projections, 5);
    for (const projection of projections) expect(contents(broken, projection)).toEqual(contents(whole, projection));
  });

  it.each(numbers(12))('holds when a fold breaks off in the middle of transaction %i', async (transaction) => {
    const whole = temporaryDirectory();
    const broken = temporaryDirectory();
    await foldAll(log, whole, [totals]);
    let folded = 0;
    const breaking = {
      ...totals,
      fold(...args: Parameters<typeof totals.fold>) {
        totals.fold(...args);
        if (++folded >= 2 * transaction) throw new Error('broken off');
      },
    };
    await foldAll(log, broken, [breaking], 2);
    await foldAll(log, broken, [totals], 5);
    expect(contents(broken, totals)).toEqual(contents(whole, totals));
  });

  it('lets only one of two projectors on the same file move the checkpoint', async () => {
    const path = projectionPath(temporaryDirectory(), totals);
    let folded = 0;
    const counted = { ...totals, fold: () => void folded++ };
    const [first, second] = [0, 1].map(() => ProjectionFile.open(path, counted, log.identity));
    const events = [{ event: { association: 'reop', sequence: 3 } as Recorded, category: 'counter' }];
    first!.commit(0n, { position: 3n }, events);
    expect(() => second!.commit(0n, { position: 3n }, events)).toThrow(OwnershipLost);
    expect(folded).toBe(1);
    expect(second!.checkpoint.position).toBe(3n);
    first!.close();
    second!.close();
  });

  it('stops a projector whose checkpoint somebody else has moved', async () => {
    const directory = temporaryDirectory();
    const growing = logOf([1, 2]);
    const run = start(growing, directory, [totals]);
    await run.until(({ projections: [first] }) => first!.position === 2n);
    const intruder = openDatabase(projectionPath(directory, totals));
    intruder.exec(`UPDATE checkpoint SET position = '9'`);
    intruder.close();
    growing.count(counter('c0'), 100);
    const {
      projections: [stopped],
    } = await run.until(({ projections: [first] }) => first!.state === 'stopped');
    await run.stop();
    expect(stopped!.error).toMatch(/Another process has moved totals on from 2/);
    expect(JSON.stringify(contents(directory, totals))).not.toContain('100');
  });
});
