import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Outcome } from '@jointly/event-store';
import type { PersonId } from '@jointly/kernel';
import { Consequences, ProcessDatabase, startProcesses, type ProcessManager, type RunningProcesses } from '.';
import { market, takings, village } from './market.fixture';

/** Of every coin in a purse, one goes to the mill, and of that nothing more. */
const tithes: ProcessManager = {
  name: 'tithes',
  react: ({ type, association, data }) =>
    type === 'Credited' && data['purse'] !== 'mill' ? [{ type: 'Credit', association, data: { purse: 'mill' } }] : [],
};

describe('the answer to a command', () => {
  const directory = mkdtempSync(join(tmpdir(), 'jointly-consequences-'));
  const database = new ProcessDatabase(join(directory, 'processes.db'));
  const fair = market();
  const executor = fair.node();
  const consequences = new Consequences([takings, tithes], (request) => executor.execute(request), fair.store);
  let running: RunningProcesses;
  beforeAll(async () => {
    const { store: feed, registry } = fair;
    const onFault = (): void => undefined;
    running = await startProcesses({ feed, registry, database, processes: consequences.processes, onFault });
  });
  afterAll(async () => {
    await running.stop();
    database.close();
    rmSync(directory, { recursive: true });
  });

  const answered = async (asked: Promise<Outcome>): Promise<Outcome> => consequences.of(await asked, running);

  it('comes only when all commands that follow from its events, directly or indirectly, are done', async () => {
    const { position } = await answered(fair.sell('almaz', 'baraka'));
    expect([await fair.coins('almaz'), await fair.coins('baraka'), await fair.coins('mill')]).toEqual([1, 1, 2]);
    expect(position).toBe((await fair.log()).at(-1)!.position);
  });

  it('waits, if the command is a repeat, for the commands that follow from the original', async () => {
    const data = { stall: 'a', sellers: ['chaltu'] };
    const request = { type: 'Sell', association: village, actor: 'amina' as PersonId, idempotencyKey: 'again', data };
    const { position } = await executor.execute({ ...request, correlationId: 'first' });
    const repeated = await executor.execute({ ...request, correlationId: 'second' });
    // The repeated command was answered before anything had followed.
    const outcome = await consequences.of({ ...repeated, position }, { reached: () => running.settled() });
    expect(outcome.position).toBe((await fair.log()).at(-1)!.position);
  });

  it('comes at once if no other command follows from its events', async () => {
    const stuck = { reached: () => Promise.reject(new Error('It waits.')) };
    const outcome = await fair.open('b', {});
    expect(await consequences.of(outcome, stuck)).toBe(outcome);
  });

  it('comes even if a command that follows from its events is refused', async () => {
    await answered(fair.sell('torn'));
    expect(running.status().map(({ state }) => state)).toEqual(['parked', 'running']);
  });
});
