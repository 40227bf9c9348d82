import { ProjectionFile } from '../folding/projection-file';
import { logOf, numbers } from '../testing/fixture-log';
import { derivations, derived, grandTotals, ledger, superstitious } from '../testing/fixture-projections';
import { contents, foldAll, removeTemporaryDirectories, start, temporaryDirectory } from '../testing/fixture-run';

afterAll(removeTemporaryDirectories);
afterEach(() => jest.restoreAllMocks());

describe('A batch of many events', () => {
  // The amount 13 is in the last of four slices.
  const log = logOf(numbers(350).toReversed(), 1);
  const projections = [ledger, grandTotals, superstitious];

  async function expectSameAsInSmallBatches(directory: string): Promise<void> {
    const expected = temporaryDirectory();
    await foldAll(log, expected, projections, 50);
    for (const projection of projections)
      expect(contents(directory, projection)).toEqual(contents(expected, projection));
  }

  it('is folded in slices, and writes each document once', async () => {
    const foldAhead = jest.spyOn(ProjectionFile.prototype, 'foldAhead');
    derivations.count = 0;
    await foldAll(log, temporaryDirectory(), [derived], 1_000);
    expect(foldAhead.mock.calls.map(([events]) => events.length)).toEqual([100, 100, 100, 50]);
    expect(derivations.count).toBe(2);
  });

  it('keeps the events before a faulty one', async () => {
    const directory = temporaryDirectory();
    const report = await foldAll(log, directory, projections, 1_000);
    expect(report.projections[2]).toMatchObject({ stops: [{ position: '338' }] });
    await expectSameAsInSmallBatches(directory);
  });

  it('counts each event once if the disk is full for a moment', async () => {
    const directory = temporaryDirectory();
    let folded = 0;
    const fold: typeof ledger.fold = (...args) => {
      if (++folded === 250) throw Object.assign(new Error('disk is full'), { code: 'SQLITE_FULL' });
      ledger.fold(...args);
    };
    await foldAll(log, directory, [{ ...ledger, fold }, grandTotals, superstitious], 1_000);
    await expectSameAsInSmallBatches(directory);
  });

  it('ends with the current slice if the run is stopped', async () => {
    const directory = temporaryDirectory();
    await new Promise<void>((resolve) => {
      const run = start(log, directory, [ledger, { ...derived, fold: () => resolve(run.stop()) }], 1_000);
    });
    expect(contents(directory, ledger)['checkpoint']).toMatchObject([{ position: '100' }]);
    await foldAll(log, directory, projections, 1_000);
    await expectSameAsInSmallBatches(directory);
  });
});
