import type { Aggregate } from '@jointly/kernel';
import { hashEventLeaf, StateCache, type SnapshotReader } from '@jointly/event-store';
import { Preparation } from './incoming';
import { counter, FixtureLog, numbers, registry, type Counted } from '../testing/fixture-log';
import { counterAggregate } from '../testing/fixture-projections';

const stream = counter('long');

/** A stream of 1, 2, … 10 with a snapshot behind the event of `revision`; the last event comes in a batch of its own. */
function longStream(revision: number, sum: number) {
  const log = new FixtureLog();
  const events = numbers(10).map((amount) => log.count(stream, amount));
  const leaf = hashEventLeaf(events[revision]!);
  const snapshots: SnapshotReader = {
    read: () => ({ version: 1, revision, leaf, state: sum, commands: Buffer.alloc(0), refusals: {} }),
    report: () => undefined,
    close: () => undefined,
  };
  let folded = 0;
  const aggregate: Aggregate<number, Counted> = {
    ...counterAggregate,
    evolve: (state, event) => (folded++, counterAggregate.evolve(state, event)),
    snapshot: { version: 1, toJson: (state) => state, fromJson: (json) => json as number },
  };
  const last = { events: [events[9]!], through: 10n, caughtUp: true };
  return {
    last: async (preparation: Preparation) => (await preparation.prepare(last))[0]!.states,
    preparation: (kept?: SnapshotReader) => new Preparation(log, registry, [aggregate], kept),
    snapshots,
    folded: () => folded,
  };
}

describe('The states of a stream whose start the projection has not seen', () => {
  it('are loaded from a snapshot and the events after it', async () => {
    const room = longStream(6, 28);
    expect(await room.last(room.preparation(room.snapshots))).toEqual({ before: 45, after: 55 });
    expect(room.folded()).toBe(3);
  });

  it('are folded from the beginning if the snapshot is newer than the event', async () => {
    const room = longStream(9, 55);
    expect(await room.last(room.preparation(room.snapshots))).toEqual({ before: 45, after: 55 });
    expect(room.folded()).toBe(10);
  });

  it('are folded from the beginning where there are no snapshots', async () => {
    const room = longStream(6, 28);
    expect(await room.last(room.preparation())).toEqual({ before: 45, after: 55 });
    expect(room.folded()).toBe(10);
  });
});

describe('The states in use', () => {
  afterEach(() => jest.restoreAllMocks());

  it('count against the limit of the cache once the end of the log is reached', async () => {
    const cache = jest.spyOn(StateCache.prototype, 'set');
    const log = new FixtureLog();
    const preparation = new Preparation(log, registry, [counterAggregate]);
    await preparation.prepare({ events: [log.count(counter('a'), 1)], through: 1n, caughtUp: false });
    expect(cache).not.toHaveBeenCalled();
    await preparation.prepare({ events: [log.count(counter('b'), 1)], through: 2n, caughtUp: true });
    expect(cache.mock.calls.map(([cachedStream]) => cachedStream)).toEqual([counter('a'), counter('b')]);
  });
});
