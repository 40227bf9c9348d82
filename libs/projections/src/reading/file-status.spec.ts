import { readFileStatus } from './file-status';
import { logOf } from '../testing/fixture-log';
import { superstitious, totals } from '../testing/fixture-projections';
import { foldAll, removeTemporaryDirectories, temporaryDirectory } from '../testing/fixture-run';

afterAll(removeTemporaryDirectories);

describe('Reading the status of a projection’s file', () => {
  it('gives a projection’s position, and why it stopped', async () => {
    const directory = temporaryDirectory();
    await foldAll(logOf([1, 2, 13, 4], 1), directory, [totals, superstitious]);
    expect(readFileStatus(directory, totals)).toMatchObject({ projection: 'totals', position: 4n });
    expect(readFileStatus(directory, superstitious)).toMatchObject({
      projection: 'superstitious',
      position: 4n,
      error: 'Error: 13 brings bad luck.',
    });
  });

  it('gives position zero if there is no file', () => {
    expect(readFileStatus(temporaryDirectory(), totals)).toEqual({ projection: 'totals', position: 0n });
  });
});
