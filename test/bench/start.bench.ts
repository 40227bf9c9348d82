// An ordinary start: what a server with a small log uses until it accepts connections.
import { rmSync } from 'node:fs';
import { caughtUp } from '../harness/caught-up';
import { SpawnedServer } from '../harness/spawned-server';
import { found } from '../scenes/village';
import type { Bench, Cost } from './figures';
import { isMeasurable, processorTime } from './processor-time';

/** A data directory with an association of ten members, whose read models are up to date. */
async function smallInstallation(): Promise<string> {
  const server = await SpawnedServer.start();
  await found(server, 'bench', 10, ['coordinator', 'treasurer']);
  await caughtUp(server);
  await server.stop();
  return server.directory;
}

export const bench: Bench = {
  async run(starts = 6): Promise<readonly Cost[]> {
    if (!isMeasurable) return [];
    const directory = await smallInstallation();
    const [processor, clock] = [[] as number[], [] as number[]];
    for (let count = 0; count < starts; count++) {
      const began = performance.now();
      const server = await SpawnedServer.start(directory);
      clock.push((performance.now() - began) / 1_000);
      processor.push(processorTime([server.pid]));
      await server.stop();
    }
    rmSync(directory, { recursive: true });
    return [
      { name: 'an ordinary start: processor time', used: processor, unit: 's', atMost: 2 },
      { name: '– on the clock', used: clock, unit: 's' },
    ];
  },
};
