import { setTimeout as pause } from 'node:timers/promises';
import type { Client } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { found } from '../support/scenes/village';

/** The nightly workflow asks for an hour. */
const minutes = Number(process.env.JOINTLY_SOAK_MINUTES ?? 10);
const samples = 40;
const people = 8;

const screen = `{
  suppliers(first: 20) { nodes { name } }
  enterprises(first: 10) { nodes { name participation { invited committed fulfilled } reliability { expected n } } }
}`;

let answers = 0;

/** Writes a little and looks at much, as people do, until it is told to stop. */
async function works(person: Client, isOver: () => boolean): Promise<void> {
  while (!isOver()) {
    await person.does('registerSupplier', { name: 'Seed Union' });
    for (let looks = 0; looks < 4; looks++) await person.ask(screen);
    answers += 5;
  }
}

const names = [
  'process_resident_memory_bytes',
  'jointly_heap_bytes{thread="main"}',
  'jointly_heap_bytes{thread="projections"}',
];

/** In megabytes. */
async function memoryOf({ url }: SpawnedServer): Promise<readonly number[]> {
  const lines = (await (await fetch(`${url}/metrics`)).text()).split('\n');
  const value = (name: string): number => Number(lines.find((line) => line.startsWith(`${name} `))?.split(' ')[1]);
  return names.map((name) => Math.round(value(name) / 2 ** 20));
}

test(`under load for ${minutes} minutes, memory comes to a plateau`, async () => {
  const server = await SpawnedServer.start(undefined, { JOINTLY_WORK_PER_PERSON: '1000000', JOINTLY_CLOCK: 'wall' });
  const { coordinator } = (await found(server, 'village', 10)).by;
  let over = false;
  const load = Array.from({ length: people }, () => works(coordinator, () => over));
  const resident: number[] = [];
  process.stderr.write('minute\tanswers\tMB resident\ton the heap of main\tof projections\n');
  for (let sample = 1; sample <= samples; sample++) {
    await pause((minutes * 60_000) / samples);
    const [all, ...heaps] = await memoryOf(server);
    resident.push(all!);
    const minute = ((minutes * sample) / samples).toFixed(1);
    process.stderr.write(`${[minute, answers, all, ...heaps].join('\t')}\n`);
  }
  over = true;
  await Promise.all(load);
  await server.discard();
  const most = (of: readonly number[]): number => Math.max(...of);
  expect(most(resident.slice(samples / 2))).toBeLessThan(1.1 * most(resident.slice(0, samples / 2)));
});
