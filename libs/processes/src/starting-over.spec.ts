import { instant, type StreamId } from '@jointly/kernel';
import { createManagerProcess, ProcessDatabase, Timers, type Process, type ProcessManager } from '.';
import { market, stallStream, takings } from './market.fixture';
import { ProcessRuns, toPurses } from './process-runs.fixture';

type Market = ReturnType<typeof market>;

const runs = new ProcessRuns();
afterEach(() => runs.stop());
afterAll(() => runs.remove());

async function runToEnd(fair: Market, process: Process, path?: string): Promise<string[]> {
  const { settled, faults } = await runs.start(fair, [process], path);
  await settled();
  await runs.stop();
  return faults;
}

describe('A process manager that starts over', () => {
  it('reads no stream for recorded consequences, and carries out a missing one once', async () => {
    const fair = market();
    await fair.sell('almaz', 'baraka');
    await runToEnd(fair, toPurses(fair));
    await fair.sell('baraka');
    const reads = jest.spyOn(fair.store, 'readStream');
    await runToEnd(fair, toPurses(fair));
    expect(reads.mock.calls.map(([stream]) => stream)).toEqual(['purse-village.baraka']);
    expect([await fair.coins('almaz'), await fair.coins('baraka')]).toEqual([1, 2]);
  });

  it('notices a consequence that was recorded with another input', async () => {
    const fair = market();
    await fair.sell('almaz');
    await runToEnd(fair, toPurses(fair));
    const changed: ProcessManager = {
      ...takings,
      react: (event) => takings.react(event).map((reaction) => ({ ...reaction, data: { ...reaction.data, coins: 2 } })),
    };
    const process = createManagerProcess(changed, (request) => fair.node().execute(request));
    expect(await runToEnd(fair, process)).toEqual(['ReactionRefused']);
  });
});

describe('Timers that start over', () => {
  /** Stall "a" has had its only deadline. That of stall "b" is still to come. */
  async function prepare(hint: { deadlinesEndWith?: string[] }) {
    const fair = market();
    await fair.open('a', { first: '2026-05-03' });
    await fair.open('b', { second: '2026-05-10' });
    for (const stall of 'abababaaaa') await fair.sellAt(stall, 'almaz');
    fair.clock.moveTo(instant('2026-05-04'));
    await fair.sellAt('a', 'almaz');
    const load = jest.fn((stream: StreamId) => fair.node().load(stream));
    const options = {
      database: new ProcessDatabase(':memory:'),
      aggregates: fair.aggregates.map((aggregate) => ({ ...aggregate, ...hint })),
      clock: fair.clock,
      endAtStart: await fair.store.head(),
      tick: jest.fn(),
      onFault: jest.fn(),
    };
    return { fair, load, newTimers: () => new Timers({ ...options, load }) };
  }

  it.each([
    ['load each stream once', {}, ['a', 'b']],
    ['load no stream whose deadlines have ended', { deadlinesEndWith: ['StallEnded'] }, ['b']],
  ])('%s', async (_title, hint, stalls) => {
    const { fair, load, newTimers } = await prepare(hint);
    const timers = newTimers();
    await runToEnd(fair, timers);
    expect(load.mock.calls.map(([stream]) => stream)).toEqual(stalls.map(stallStream));
    expect(timers.next()?.name).toBe('second');
  });

  it('lose no deadline if they stop before a postponed stream is loaded', async () => {
    const { fair, load, newTimers } = await prepare({ deadlinesEndWith: ['StallEnded'] });
    const path = runs.newPath();
    load.mockRejectedValueOnce(new RangeError('The server ends.'));
    expect(await runToEnd(fair, newTimers(), path)).toEqual(['RangeError']);
    const timers = newTimers();
    await runToEnd(fair, timers, path);
    expect(timers.next()?.name).toBe('second');
  });
});
