import type { StreamId } from '@jointly/kernel';
import type { StreamActor } from './stream-actor';
import { StreamActors } from './stream-actors';

const stream = (n: number): StreamId => `jar-reop/${n}` as StreamId;

describe('The actors of streams', () => {
  let made: number;
  let rested: Map<StreamId, () => void>;
  const actors = (bytes: number): StreamActors =>
    new StreamActors((of, onIdle) => {
      made++;
      rested.set(of, onIdle);
      return { stream: of, folded: { weight: 10 } } as StreamActor;
    }, bytes);
  const weigh = (actor: StreamActor, weight: number) => Object.assign(actor.folded, { weight });

  beforeEach(() => {
    made = 0;
    rested = new Map();
  });

  it('stay in memory while they are small', () => {
    const all = actors(1_000_000);
    for (let turn = 0; turn < 3; turn++) for (let n = 0; n < 5_000; n++) all.get(stream(n));
    expect(made).toBe(5_000);
  });

  it('are evicted when others grow, the least recently used first', () => {
    const all = actors(1_000);
    const first = all.get(stream(1));
    const second = all.get(stream(2));
    for (let n = 3; n <= 12; n++) {
      const heavier = all.get(stream(n));
      weigh(heavier, 88);
      all.updateWeight(heavier);
    }
    expect(all.get(stream(2))).toBe(second);
    all.get(stream(13));
    expect(all.get(stream(2))).toBe(second);
    expect(all.get(stream(1))).not.toBe(first);
  });

  it('stay in memory while they have work, or if one alone exceeds the limit', () => {
    const all = actors(1_000);
    const busy = all.actorWithWork(stream(1));
    for (let n = 2; n < 500; n++) all.get(stream(n));
    expect(all.get(stream(1))).toBe(busy);
    weigh(busy, 1_000_000);
    rested.get(stream(1))!();
    expect(all.get(stream(1))).toBe(busy);
  });
});
