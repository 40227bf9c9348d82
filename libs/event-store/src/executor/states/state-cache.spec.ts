import type { StreamId } from '@jointly/kernel';
import { StateCache } from './state-cache';

const streams = (count: number, kind = 'jar'): StreamId[] =>
  Array.from({ length: count }, (_, n) => `${kind}-reop/${n}` as StreamId);

describe('A state cache of a million bytes', () => {
  let cache: StateCache<object>;
  beforeEach(() => (cache = new StateCache(1_000_000)));

  /** @returns the number of streams that had to be read */
  function use(streams: readonly StreamId[], bytes: number): number {
    let read = 0;
    for (const stream of streams) {
      if (cache.get(stream)) continue;
      cache.set(stream, {}, bytes);
      read++;
    }
    return read;
  }
  const keptOf = (streams: readonly StreamId[]): StreamId[] => streams.filter((stream) => cache.get(stream));

  it('uses at most a tenth of its size for streams that are read once, and keeps the latest of them', () => {
    use(streams(5_000), 1_000);
    expect(keptOf(streams(5_000))).toEqual(streams(5_000).slice(-100));
  });

  it('serves streams that are used repeatedly from memory, after loading each at most twice', () => {
    const [first, ...later] = [1, 2, 3, 4].map(() => use(streams(600), 1_000));
    expect([first, later]).toEqual([600, [500, 0, 0]]);
  });

  it('keeps large states from their first use, however many small ones are read afterwards', () => {
    use(streams(50, 'account'), 10_000);
    use(streams(5_000), 1_000);
    expect(use(streams(50, 'account'), 10_000)).toBe(0);
  });

  it('evicts the least recently used large states when it is full', () => {
    use(streams(200), 10_000);
    expect(keptOf(streams(200))).toEqual(streams(200).slice(-90));
  });

  it('returns the latest state of a stream that grew from small to large', () => {
    const [stream] = streams(1) as [StreamId];
    const grown = { revision: 2 };
    cache.set(stream, { revision: 1 }, 1_000);
    cache.set(stream, grown, 5_000_000);
    expect(cache.get(stream)).toBe(grown);
  });
});
