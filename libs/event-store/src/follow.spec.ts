import { getEventListeners } from 'node:events';
import type { FeedBatch, Position, SequencedEvent } from './port';
import { ChangeSignal, follow, type Source } from './follow';
import { retryTransientFaults, TransientFault } from './transient-fault';

/** A log that is only as long as we say: what follows it looks at positions alone. */
class Growing {
  length = 0n;
  reads = 0;

  read = (after: Position, limit: number): FeedBatch => {
    this.reads++;
    const through = after + BigInt(limit) < this.length ? after + BigInt(limit) : this.length;
    const count = Number(through - after);
    return {
      events: Array<SequencedEvent>(count).fill({} as SequencedEvent),
      through,
      caughtUp: through === this.length,
    };
  };
}

const start = (log: Growing, more: Partial<Source> = {}) => {
  const stop = new AbortController();
  const bell = new ChangeSignal();
  const source = { read: log.read, bell, ...more };
  return { stop, bell, batches: follow(source, { after: 0n, signal: stop.signal, batchSize: 2 }) };
};

const through = async (batches: AsyncGenerator<FeedBatch>): Promise<Position | undefined> =>
  ((await batches.next()).value as FeedBatch | undefined)?.through;

test('A follower at the end of the log reads again only after a notification', async () => {
  const log = new Growing();
  const { bell, batches, stop } = start(log);
  expect(await through(batches)).toBe(0n);
  const next = through(batches);
  log.length = 3n;
  await new Promise(setImmediate);
  expect(log.reads).toBe(2);
  bell.notify();
  expect(await next).toBe(2n);
  expect(await through(batches)).toBe(3n);
  stop.abort();
  expect(await through(batches)).toBeUndefined();
});

test('a lost notification delays a reader only until its timeout', async () => {
  const log = new Growing();
  const { batches, stop } = start(log, { patience: 5 });
  expect(await through(batches)).toBe(0n);
  const next = through(batches);
  log.length = 1n;
  // The timer does not keep a process alive by itself; this does.
  const alive = setInterval(() => undefined, 1_000);
  expect(await next).toBe(1n);
  clearInterval(alive);
  stop.abort();
});

test('A follower leaves no abort listener behind after waiting a hundred times', async () => {
  const log = new Growing();
  const { bell, batches, stop } = start(log);
  await through(batches);
  for (let round = 1; round <= 100; round++) {
    const next = through(batches);
    log.length++;
    bell.notify();
    await next;
  }
  expect(getEventListeners(stop.signal, 'abort')).toEqual([]);
});

describe('Any number of waits share one listener of their signal, and all end when it aborts', () => {
  const fail = (): never => {
    throw new TransientFault('The log is busy.');
  };

  it.each<[string, (signal: AbortSignal) => Promise<unknown>]>([
    ['waits for a change', (signal) => new ChangeSignal().waitForChange(signal)],
    ['pauses before a retry', (signal) => retryTransientFaults(fail, signal, () => undefined)],
  ])('%s', async (_, wait) => {
    const stop = new AbortController();
    const waits = Promise.allSettled(Array.from({ length: 32 }, () => wait(stop.signal)));
    const listenerCount = getEventListeners(stop.signal, 'abort').length;
    stop.abort();
    await waits;
    expect(listenerCount).toBe(1);
    expect(getEventListeners(stop.signal, 'abort')).toEqual([]);
  });
});
