import { AppendTooLarge, LogStopped, Overloaded, OutcomeUnknown } from '../errors';
import type { Append } from '../port';
import { jarStream } from './jar.fixture';
import { coin, flaky, openVillageLog } from './village.fixture';

describe('when the store fails', () => {
  it('an append is repeated after a lost acknowledgement, and its events are stored once', async () => {
    const { store, node, events } = openVillageLog();
    let lost = 2;
    const executor = node(
      flaky(store, async (next, request) => {
        const result = await next(request);
        if (lost-- > 0) throw new OutcomeUnknown(request.stream, 'the answer was lost');
        return result;
      }),
    );
    expect((await executor.execute(coin('k'))).refusal).toBeUndefined();
    expect(await events()).toHaveLength(1);
  });

  it('every command of the batch is rejected with Overloaded, and nothing is recorded', async () => {
    const { store, node, events } = openVillageLog();
    const executor = node(flaky(store, () => Promise.reject(new Overloaded(50))));
    const answers = await Promise.allSettled(['a', 'b'].map((key) => executor.execute(coin(key))));
    expect(answers.map((a) => (a.status === 'rejected' ? a.reason : null))).toEqual([
      expect.any(Overloaded),
      expect.any(Overloaded),
    ]);
    expect(await events()).toHaveLength(0);
  });

  it('a command throws OutcomeUnknown if its first append did, even if the retries fail with other errors', async () => {
    const { store, node } = openVillageLog();
    const faults = [new OutcomeUnknown(jarStream('a'), 'the disk'), new Overloaded(1), new LogStopped('it was closed')];
    const executor = node(flaky(store, () => Promise.reject(faults.shift()!)));
    await expect(executor.execute(coin('k'))).rejects.toThrow(OutcomeUnknown);
    expect(faults).toEqual([]);
  });

  it('a batch that is too large is appended one by one', async () => {
    const { store, node, events } = openVillageLog();
    const tooLarge = (request: Append): boolean => request.events.length > 1;
    const executor = node(
      flaky(store, (next, r) => (tooLarge(r) ? Promise.reject(new AppendTooLarge('An append', 2, 1)) : next(r))),
    );
    await Promise.all(['a', 'b', 'c'].map((key) => executor.execute(coin(key))));
    expect(await events()).toHaveLength(3);
  });
});
