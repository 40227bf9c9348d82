import { writeFileSync } from 'node:fs';
import { OutcomeUnknown, Overloaded } from '@jointly/event-store';
import { openMemoryEventStore } from '@jointly/event-store/testing';
import { market } from './market.fixture';
import { ProcessRuns, toPurses, type Dispatch } from './process-runs.fixture';

const runs = new ProcessRuns();
const { newPath, start } = runs;
afterEach(() => runs.stop());
afterAll(() => runs.remove());

describe('a process manager that meets a fault', () => {
  it('retries after Overloaded and OutcomeUnknown, and applies each command once', async () => {
    const fair = market();
    const troubles = [new Overloaded(1), new OutcomeUnknown('s' as never, 'lost'), new Overloaded(1)];
    const flaky = toPurses(fair, (dispatch) => async (request) => {
      const outcome = await dispatch(request);
      const trouble = troubles.pop();
      if (trouble) throw trouble;
      return outcome;
    });
    await fair.sell('a', 'b');
    const { settled, status } = await start(fair, [flaky]);
    await settled();
    expect(status()).toMatchObject([{ state: 'running' }]);
    expect([await fair.coins('a'), await fair.coins('b')]).toEqual([1, 1]);
  });

  it('retries saving its progress if the disk is full', async () => {
    const fair = market();
    await fair.sell('a', 'torn', 'b');
    const full = Object.assign(new Error('database or disk is full'), { code: 'SQLITE_FULL' });
    const reports: unknown[] = [];
    const running = await start(fair, [toPurses(fair)], newPath(), (database) => {
      for (const name of ['saveCheckpoint', 'park'] as const) {
        const really = database[name].bind(database) as () => never;
        let tries = 0;
        database[name] = (...args: []) => {
          reports.push(running.status()[0]!.state);
          if (tries++ === 0) throw full;
          return really(...args);
        };
      }
    });
    await running.settled();
    expect(reports).toContain('retrying');
    expect(running.status()).toMatchObject([{ state: 'parked', position: await fair.store.head() }]);
  });

  it('holds back only the stream whose event led to a refused command, and goes on with the others', async () => {
    const fair = market();
    await fair.sell('a', 'torn');
    await fair.sell('b');
    const { settled, status, faults } = await start(fair, [toPurses(fair)]);
    await settled();
    await fair.sellAt('another', 'c');
    await settled();
    expect(status()[0]).toMatchObject({ name: 'takings', state: 'parked', position: await fair.store.head() });
    expect(status()[0]!.error).toMatch(/Credit, after Sold .* was refused with TORN: Mend the purse\./);
    expect(faults).toEqual(['ReactionRefused']);
    expect(await Promise.all(['a', 'b', 'c'].map((purse) => fair.coins(purse)))).toEqual([1, 0, 1]);
  });

  it('retries held-back events in their order, when their stream changes or at the next start', async () => {
    const fair = market();
    const path = newPath();
    let isTorn = true;
    const mendable =
      (dispatch: Dispatch): Dispatch =>
      async (request) =>
        request.data['purse'] === 'torn' && !isTorn
          ? dispatch({ ...request, data: { purse: 'mended' } })
          : dispatch(request);
    await fair.sell('torn', 'b');
    const first = await start(fair, [toPurses(fair, mendable)], path);
    await first.settled();
    isTorn = false;
    await fair.sellAt('another', 'c');
    await first.settled();
    expect([await fair.coins('mended'), await fair.coins('b'), first.status()[0]!.state]).toEqual([1, 1, 'running']);
    isTorn = true;
    await fair.sell('torn', 'd');
    await first.settled();
    await first.stop();
    isTorn = false;
    await fair.sellAt('another', 'c');
    await (await start(fair, [toPurses(fair, mendable)], path)).settled();
    expect([await fair.coins('mended'), await fair.coins('d')]).toEqual([2, 1]);
  });

  it('processes the log from its start if its database file is damaged', async () => {
    const fair = market();
    const path = newPath();
    writeFileSync(path, 'not a database'.repeat(1_000));
    await fair.sell('a');
    await (await start(fair, [toPurses(fair)], path)).settled();
    expect(await fair.coins('a')).toBe(1);
  });

  it('sends its commands again if a restored log has lost their events', async () => {
    const path = newPath();
    const lost = market();
    await lost.sell('a', 'b');
    const before = await start(lost, [toPurses(lost)], path);
    await before.settled();
    await before.stop();
    // The backup was taken before the purses were credited; only its sales are there.
    const restored = market({ store: openMemoryEventStore() });
    Object.assign(restored.store.identity, { logId: lost.store.identity.logId });
    await restored.sell('a', 'b');
    await (await start(restored, [toPurses(restored)], path)).settled();
    expect([await restored.coins('a'), await restored.coins('b')]).toEqual([1, 1]);
  });
});
