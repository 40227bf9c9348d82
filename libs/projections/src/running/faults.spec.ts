import { counter, logOf, type FixtureLog } from '../testing/fixture-log';
import { ledger, superstitious, totals, uncountable } from '../testing/fixture-projections';
import { contents, foldAll, removeTemporaryDirectories, temporaryDirectory } from '../testing/fixture-run';

const projections = [totals, ledger];

afterAll(removeTemporaryDirectories);

describe('An event that makes a fold throw', () => {
  const unlucky = (): FixtureLog => logOf([1, 2, 3, 13, 5, 6], 1);

  it('stops that projection for its association, while other associations and projections go on', async () => {
    const directory = temporaryDirectory();
    const { projections: status } = await foldAll(unlucky(), directory, [superstitious, totals]);
    expect(status).toMatchObject([
      {
        position: 6n,
        stops: [{ association: 'reop', sequence: 2, type: 'Counted', error: 'Error: 13 brings bad luck.' }],
      },
      { projection: 'totals', version: 1, position: 6n, state: 'running' },
    ]);
    const good = temporaryDirectory();
    const foldable = logOf([1, 2, 3], 1);
    foldable.count(counter('c0', 'samara'), 5);
    await foldAll(foldable, good, [superstitious]);
    expect(contents(directory, superstitious)['documents']).toEqual(contents(good, superstitious)['documents']);
  });

  it('has its error stored with the checkpoint, where it can be read without a server', async () => {
    const directory = temporaryDirectory();
    await foldAll(unlucky(), directory, [superstitious]);
    expect(contents(directory, superstitious)['checkpoint']).toMatchObject([
      { position: '6', error: 'Error: 13 brings bad luck.' },
    ]);
  });

  it('is folded after a restart with a corrected fold, and the error is cleared', async () => {
    const directory = temporaryDirectory();
    await foldAll(unlucky(), directory, [superstitious]);
    const mended = { ...totals, name: 'superstitious' };
    const {
      projections: [status],
    } = await foldAll(unlucky(), directory, [{ ...mended, tables: superstitious.tables }]);
    expect(status).toMatchObject({ state: 'running', position: 6n });
    expect(contents(directory, superstitious)['checkpoint']).toMatchObject([{ error: null }]);
  });

  it('is never skipped when this build does not know its type', async () => {
    const log = logOf([1, 2], 1);
    log.count(counter('c0'), 3, 'CountedInAnotherWay');
    log.count(counter('c0'), 4);
    const { projections: status } = await foldAll(log, temporaryDirectory(), projections);
    for (const { stops } of status) {
      expect(stops).toMatchObject([{ association: 'reop', sequence: 2 }]);
      expect(stops![0]!.error).toMatch(/CountedInAnotherWay version 1, which this build does not know/);
    }
  });

  it('stops only the projections that use an aggregate’s state, if the aggregate’s fold throws', async () => {
    const { projections: status } = await foldAll(logOf([1, uncountable, 3], 1), temporaryDirectory(), projections);
    expect(status).toMatchObject([
      { projection: 'totals', state: 'running', position: 3n },
      { projection: 'ledger', stops: [{ error: 'Error: Nobody can count this.' }] },
    ]);
  });

  it('is found even if the error comes only when documents are written', async () => {
    const refuseLargeSum = (changed: object): void => {
      if (/"sum":\d\d/.test(JSON.stringify(changed))) throw new Error('Too much.');
    };
    const failingLate = { ...totals, totals: { documents: refuseLargeSum } };
    const { projections: status } = await foldAll(unlucky(), temporaryDirectory(), [failingLate]);
    expect(status).toMatchObject([{ stops: [{ association: 'reop', sequence: 2, error: 'Error: Too much.' }] }]);
  });

  it('does not stop a projection that ignores its category', async () => {
    const directory = temporaryDirectory();
    const {
      projections: [status],
    } = await foldAll(unlucky(), directory, [{ ...superstitious, categories: ['other'] }]);
    expect(status).toMatchObject({ state: 'running', position: 6n });
  });

  it('is retried without stopping the projection if the error is a busy database', async () => {
    const directory = temporaryDirectory();
    const log = logOf([1, 2], 1);
    let busy = 2;
    const contended = {
      ...totals,
      fold(...args: Parameters<typeof totals.fold>) {
        if (busy-- > 0) throw Object.assign(new Error('database is locked'), { code: 'SQLITE_BUSY' });
        totals.fold(...args);
      },
    };
    const {
      projections: [status],
    } = await foldAll(log, directory, [contended]);
    expect(status).toMatchObject({ state: 'running', position: 2n });
    expect(contents(directory, totals)['documents']).toHaveLength(2);
  });
});
