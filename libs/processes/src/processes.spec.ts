import type { Process } from '.';
import { market } from './market.fixture';
import { ProcessRuns, toPurses } from './process-runs.fixture';

const runs = new ProcessRuns();
const { newPath, start } = runs;
afterEach(() => runs.stop());
afterAll(() => runs.remove());

describe('a process manager', () => {
  it('handles the existing events and those that come later', async () => {
    const fair = market();
    await fair.sell('almaz', 'baraka', 'almaz');
    const { settled } = await start(fair, [toPurses(fair)]);
    await settled();
    await fair.sell('baraka');
    await settled();
    expect([await fair.coins('almaz'), await fair.coins('baraka')]).toEqual([2, 2]);
  });

  it('sends commands as the system, with the correlation id of the event that triggered them', async () => {
    const fair = market();
    await fair.sell('almaz');
    await (await start(fair, [toPurses(fair)])).settled();
    const [sold, credited] = await fair.log();
    expect(credited!.metadata).toMatchObject({
      actor: 'system',
      causationId: sold!.eventId,
      correlationId: sold!.metadata.correlationId,
    });
  });

  it('sends its commands in the order of the log', async () => {
    const fair = market();
    const asked: unknown[] = [];
    const noting = toPurses(fair, (dispatch) => (request) => (asked.push(request.data['purse']), dispatch(request)));
    await fair.sell('c', 'a', 'b', 'a', 'e', 'd');
    await (await start(fair, [noting])).settled();
    expect(asked).toEqual(['c', 'a', 'b', 'a', 'e', 'd']);
  });

  it('sends the commands of one decision concurrently, and those of the next decision afterwards', async () => {
    const fair = market();
    const reports: string[] = [];
    const telling = toPurses(fair, (dispatch) => async (request) => {
      reports.push(`${request.data['purse'] as string} is asked for`);
      const outcome = await dispatch(request);
      reports.push('done');
      return outcome;
    });
    await fair.sell('a', 'b');
    await fair.sell('c');
    await (await start(fair, [telling])).settled();
    expect(reports).toEqual(['a is asked for', 'b is asked for', 'done', 'done', 'c is asked for', 'done']);
  });

  it.each([1, 2, 3, 4, 5, 6, 7])(
    'does nothing twice and leaves nothing out when it dies after command %i',
    async (n) => {
      const fair = market();
      const path = newPath();
      await fair.sell('a', 'b', 'c', 'a', 'b', 'c', 'a');
      await runs.dieAfter(n, fair, path);
      await (await start(fair, [toPurses(fair)], path)).settled();
      expect([await fair.coins('a'), await fair.coins('b'), await fair.coins('c')]).toEqual([3, 2, 2]);
    },
  );

  it('continues after its checkpoint when it is restarted', async () => {
    const fair = market();
    const path = newPath();
    await fair.sell('a', 'b', 'c');
    const first = await start(fair, [toPurses(fair)], path);
    await first.settled();
    await first.stop();
    await fair.sell('d');
    const asked: unknown[] = [];
    const counting = toPurses(fair, (dispatch) => (request) => (asked.push(request.data['purse']), dispatch(request)));
    await (await start(fair, [counting], path)).settled();
    expect(asked).toEqual(['d']);
  });

  it('reads the log from its start when it is new, while the others keep their checkpoints', async () => {
    const fair = market();
    const path = newPath();
    const seen: string[] = [];
    const watcher = (name: string): Process => ({ name, handle: ({ type }) => void seen.push(`${name}: ${type}`) });
    await fair.sell('a');
    const first = await start(fair, [watcher('old')], path);
    await first.settled();
    await first.stop();
    await fair.open('b', {});
    await (await start(fair, [watcher('old'), watcher('new')], path)).settled();
    expect(seen.sort()).toEqual(['new: Sold', 'new: StallOpened', 'old: Sold', 'old: StallOpened']);
  });

  it('advances its checkpoint past ignored events without handling them', async () => {
    const fair = market();
    const seen: string[] = [];
    const handle = ({ type }: { readonly type: string }): void => void seen.push(type);
    const watcher: Process = { name: 'watcher', ignores: ({ type }) => type !== 'StallOpened', handle };
    const path = newPath();
    const first = await start(fair, [watcher], path);
    await fair.sell('a', 'b');
    await fair.open('b', {});
    await fair.sell('c');
    await first.settled();
    expect([seen, first.status()[0]!.position]).toEqual([['StallOpened'], 4n]);
    await first.stop();
    expect((await start(fair, [watcher], path)).status()[0]!.position).toBe(4n);
  });

  it('reports that it is idle only after it has also read the events of its own commands', async () => {
    const fair = market();
    const { settled, status } = await start(fair, [toPurses(fair)]);
    await fair.sell('a', 'b', 'c', 'd', 'e');
    await settled();
    expect(status()).toMatchObject([{ position: 10n }]);
    expect(await fair.store.head()).toBe(10n);
  });

  it('reads no events until its server listens for requests', async () => {
    const fair = market();
    await fair.sell('almaz');
    let begin!: () => void;
    const after = new Promise<void>((listening) => (begin = listening));
    const { settled } = await start(fair, [toPurses(fair)], newPath(), undefined, after);
    for (let turns = 0; turns < 10; turns++) await new Promise((turn) => setImmediate(turn));
    expect(await fair.store.head()).toBe(1n);
    begin();
    await settled();
    expect(await fair.coins('almaz')).toBe(1);
  });

  it('yields to other work while it reads a long log, and reports its progress', async () => {
    const fair = market();
    for (let stalls = 0; stalls < 10; stalls++) await fair.sell(...'abcdefghijkl');
    let turns = 0;
    const counting = setInterval(() => turns++, 0);
    const idle: Process = { name: 'idle', handle: () => undefined };
    const { settled, status } = await start(fair, [idle]);
    expect(status()).toMatchObject([{ state: 'catching-up', position: 0n }]);
    await new Promise((turn) => setImmediate(turn));
    expect(status()).toMatchObject([{ state: 'catching-up', position: expect.any(BigInt) as bigint }]);
    expect(status()[0]!.position).toBeLessThan(120n);
    await settled();
    clearInterval(counting);
    expect(turns).toBeGreaterThan(0);
    expect(status()).toMatchObject([{ state: 'running', position: 120n }]);
  });
});
