import { setTimeout as sleep } from 'node:timers/promises';
import { coin, flaky, openVillageLog } from './village.fixture';

it('a slow server records its command while a faster one writes to the same stream without a break', async () => {
  const { store, node, events } = openVillageLog({ limit: 100_000 });
  const serverWithDelay = (delayMs: number) =>
    node(flaky(store, (next, request) => sleep(delayMs).then(() => next(request))));
  const fastServer = serverWithDelay(40);
  const answered = new AbortController();
  async function keepWriting(): Promise<number> {
    let count = 0;
    while (!answered.signal.aborted) await fastServer.execute(coin(`fast ${count++}`));
    return count;
  }

  const fastCommands = keepWriting();
  const slowCommand = serverWithDelay(80).execute(coin('slow'));
  const [count] = await Promise.all([fastCommands, slowCommand.finally(() => answered.abort())]);
  expect(await events()).toHaveLength(count + 1);
}, 60_000);
