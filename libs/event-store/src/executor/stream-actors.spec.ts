import type { StreamId } from '@jointly/kernel';
import type { StreamActor } from './stream-actor';
import { StreamActors } from './stream-actors';

const stream = (n: number): StreamId => `jar-reop/${n}` as StreamId;

describe('The actors that hold the states of streams', () => {
  let createdCount: number;
  let idleCallbacks: Map<StreamId, () => void>;
  const actors = (bytes: number): StreamActors =>
    new StreamActors((streamId, onIdle) => {
      createdCount++;
      idleCallbacks.set(streamId, onIdle);
      return { stream: streamId, folded: { weight: 10 } } as StreamActor;
    }, bytes);
  const weigh = (actor: StreamActor, weight: number) => Object.assign(actor.folded, { weight });

  beforeEach(() => {
    createdCount = 0;
    idleCallbacks = new Map();
  });

  it('stay in memory while their states are small', () => {
    const streamActors = actors(1_000_000);
    for (let turn = 0; turn < 3; turn++) for (let n = 0; n < 5_000; n++) streamActors.getOrCreate(stream(n));
    expect(createdCount).toBe(5_000);
  });

  it('are evicted when others grow, the least recently used first', () => {
    const streamActors = actors(1_000);
    const first = streamActors.getOrCreate(stream(1));
    const second = streamActors.getOrCreate(stream(2));
    for (let n = 3; n <= 12; n++) {
      const heavier = streamActors.getOrCreate(stream(n));
      weigh(heavier, 88);
      streamActors.updateWeight(heavier);
    }
    expect(streamActors.getOrCreate(stream(2))).toBe(second);
    streamActors.getOrCreate(stream(13));
    expect(streamActors.getOrCreate(stream(2))).toBe(second);
    expect(streamActors.getOrCreate(stream(1))).not.toBe(first);
  });

  it('are not evicted while they are busy, or when a single one exceeds the memory limit', () => {
    const streamActors = actors(1_000);
    const busy = streamActors.reserveForWork(stream(1));
    for (let n = 2; n < 500; n++) streamActors.getOrCreate(stream(n));
    expect(streamActors.getOrCreate(stream(1))).toBe(busy);
    weigh(busy, 1_000_000);
    idleCallbacks.get(stream(1))!();
    expect(streamActors.getOrCreate(stream(1))).toBe(busy);
  });
});
