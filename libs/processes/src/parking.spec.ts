import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ProcessDatabase, createManagerProcess, startProcesses } from '.';
import { market, takings } from './market.fixture';

it('events whose commands were refused are retried once at the end of a long log, not after each page', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'jointly-parking-'));
  const database = new ProcessDatabase(join(directory, 'processes.db'));
  const { store: feed, registry, ...fair } = market();
  await fair.sell('torn');
  for (let sales = 0; sales < 10; sales++) await fair.sellAt('another', 'a');
  const executor = fair.node();
  let tries = 0;
  const counting = createManagerProcess(takings, (request) => {
    if (request.data['purse'] === 'torn') tries++;
    return executor.execute(request);
  });
  const onFault = (): void => undefined;
  const options = { feed, registry, database, processes: [counting], onFault, batchSize: 1 };
  const running = await startProcesses(options);
  await running.settled();
  await running.stop();
  database.close();
  rmSync(directory, { recursive: true });
  expect(tries).toBe(2);
});
