import { readBatches, beginList } from './all';
import type { Batches } from '../downloads/sheet';
import { Unavailable } from './unavailable';
import { Withheld } from './withheld';

/** A list of three pages, each with its own number. */
const loadPage = (after: string | null) => {
  const page = Number(after) + 1;
  return Promise.resolve({ nodes: [page], pageInfo: { hasNextPage: page < 3, endCursor: `${page}` } });
};

const overBudget = new Unavailable(false, undefined, 0.001, 429);

async function collect(batches: Batches<number>): Promise<number[]> {
  const rows: number[] = [];
  for await (const batch of batches) rows.push(...batch);
  return rows;
}

describe('A paged list that is loaded for a download', () => {
  it('loads its first page before the download begins, and the other pages when they are needed', async () => {
    const ask = jest.fn(loadPage);
    const list = await beginList(ask);
    expect(ask).toHaveBeenCalledTimes(1);
    expect(await collect(readBatches(list))).toEqual([1, 2, 3]);
  });

  it('fails if the rate limit is hit before the download begins, but waits and retries if it is hit later', async () => {
    const ask = jest.fn(loadPage).mockRejectedValueOnce(overBudget);
    await expect(beginList(ask)).rejects.toBe(overBudget);
    const list = await beginList(ask);
    ask.mockRejectedValueOnce(overBudget);
    expect(await collect(readBatches(list))).toEqual([1, 2, 3]);
  });

  it('fails, instead of ending early, if the viewer loses the right to see it', async () => {
    const list = await beginList((after) => (after ? Promise.resolve(null) : loadPage(after)));
    await expect(collect(readBatches(list))).rejects.toThrow(Withheld);
  });

  it('fails if a read model lags behind the log', async () => {
    const list = await beginList((after) => (after ? Promise.reject(new Unavailable(true)) : loadPage(after)));
    await expect(collect(readBatches(list))).rejects.toThrow(Unavailable);
  });
});
