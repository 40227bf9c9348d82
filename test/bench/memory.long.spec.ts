import { range } from 'es-toolkit';
import type { Client } from '../support/harness/client';
import { longRounds } from '../support/harness/long-run';
import { SpawnedServer } from '../support/harness/spawned-server';
import { found } from '../support/scenes/village';

const samples = 40;
const people = 8;
/** The load is an amount of work and no time, so that a busy machine gives the same verdict. */
const turnsPerSample = 3 * longRounds;
const answersPerTurn = 10;

const screen = `{
  suppliers(first: 20) { nodes { name } }
  enterprises(first: 10) { nodes { name participation { invited committed fulfilled } reliability { expected n } } }
}`;

/** Writes a little and looks at much, as people do. New suppliers would fill the cache of states, which may grow to 250 MB. */
async function works(person: Client, supplierId: string): Promise<void> {
  for (let turn = 0; turn < turnsPerSample; turn++)
    for (const change of ['deactivateSupplier', 'reactivateSupplier']) {
      await person.does(change, { supplierId });
      for (let looks = 0; looks < 4; looks++) await person.ask(screen);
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

const answersPerSample = people * turnsPerSample * answersPerTurn;

test(`memory comes to a plateau within ${samples * answersPerSample} answers`, async () => {
  const server = await SpawnedServer.start(undefined, { JOINTLY_WORK_PER_PERSON: '1000000', JOINTLY_CLOCK: 'wall' });
  const { coordinator } = (await found(server, 'village', 10)).by;
  const registering = range(people).map(() =>
    coordinator.does('registerSupplier', { name: 'Seed Union' }, 'supplierId'),
  );
  const supplierIds = (await Promise.all(registering)).map(({ supplierId }) => supplierId);
  const resident: number[] = [];
  process.stderr.write('answers\tMB resident\ton the heap of main\tof projections\n');
  for (let sample = 1; sample <= samples; sample++) {
    await Promise.all(supplierIds.map((id) => works(coordinator, id)));
    const [all, ...heaps] = await memoryOf(server);
    resident.push(all!);
    process.stderr.write(`${[sample * answersPerSample, all, ...heaps].join('\t')}\n`);
  }
  await server.discard();
  const most = (of: readonly number[]): number => Math.max(...of);
  expect(most(resident.slice(samples / 2))).toBeLessThan(1.1 * most(resident.slice(0, samples / 2)));
});
