import { readFileSync } from 'node:fs';
import { SpawnedServer } from '../harness/spawned-server';
import { found, opening, type Village } from '../scenes/village';
import { Listener } from '../live/listener';
import { perSecond, type Bench, type Figure } from './figures';

const [connectionsEach, rounds, commandsInRound] = [10, 5, 300];

/** Linux only. */
const megabytesOf = (pid: number): number =>
  Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))![1]) / 1_024;

/** Each member has several connections, with one subscription each. Resolves once all have their first message. */
async function subscribeAll(server: SpawnedServer, { members }: Village, purchaseId: string): Promise<Listener[]> {
  const all: Listener[] = [];
  for (const { login, enterpriseId } of members) {
    const token = await server.token(login.subject);
    const queries = [
      'subscription { myTasksChanged { command dueAt } }',
      `subscription { jointActionChanged(id: "${purchaseId}") { stage dueAt } }`,
      `subscription { enterpriseChanged(id: "${enterpriseId}") { savings { formulaVersion } } }`,
    ];
    const own = Array.from({ length: connectionsEach }, () => new Listener(server.url, token, 'village'));
    await Promise.all(own.map((listener, n) => listener.subscribe(queries[n % queries.length]!).message()));
    all.push(...own);
  }
  return all;
}

const spreadOf = (rates: readonly number[]): string =>
  `${Math.round(Math.min(...rates))} to ${Math.round(Math.max(...rates))}`;

/** Each command makes every subscription outdated, and changes the answer of none. */
export const bench: Bench = {
  async run(subscribers = 1_000): Promise<readonly Figure[]> {
    const server = await SpawnedServer.start(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
    const village = await found(server, 'village', subscribers / connectionsEach, ['coordinator', 'treasurer']);
    const { coordinator } = village.by;
    const { purchaseId } = await coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
    let suppliers = 0;
    const commands = (): Promise<number> =>
      perSecond(async () => {
        for (let n = 0; n < commandsInRound; n++)
          await coordinator.does('registerSupplier', { name: `No. ${suppliers++}` });
        return commandsInRound;
      });
    await commands();
    const [ours, bare, before] = [[] as number[], [] as number[], megabytesOf(server.pid)];
    let grown: number | undefined;
    for (let round = 0; round < rounds; round++) {
      bare.push(await commands());
      const listeners = await subscribeAll(server, village, purchaseId);
      ours.push(await commands());
      grown ??= megabytesOf(server.pid) - before;
      await Promise.all(listeners.map((listener) => listener.close()));
    }
    await server.discard();
    const note = `rounds with them ${spreadOf(ours)}, without ${spreadOf(bare)}; ${grown!.toFixed(0)} MB more memory, of 100 allowed`;
    const goal = Number((Math.min(...bare) / bare.toSorted((a, b) => a - b)[rounds >> 1]!).toFixed(2));
    return [{ name: `commands beside ${subscribers} idle subscribers`, unit: 'commands', ours, bare, goal, note }];
  },
};
