import { existsSync, writeFileSync } from 'node:fs';
import { prepareNewProcesses, ProcessDatabase, type Process } from '.';
import { market } from './market.fixture';
import { ProcessRuns, toPurses } from './process-runs.fixture';

type Market = ReturnType<typeof market>;

const runs = new ProcessRuns();
afterEach(() => runs.stop());
afterAll(() => runs.remove());

/** Finds nothing to do for Almaz, and may not record Baraka's coin. */
const withoutRecording = (fair: Market): Process =>
  toPurses(fair, (dispatch) => (request) => {
    if (request.data['purse'] === 'baraka') throw new Error('It is not recorded yet.');
    return dispatch(request);
  });

async function prepare(fair: Market, serverPath: string, preparedPath = runs.newPath()): Promise<string> {
  const database = new ProcessDatabase(preparedPath);
  const options = { feed: fair.store, registry: fair.registry, database, processes: [withoutRecording(fair)] };
  await prepareNewProcesses(options, serverPath);
  database.close();
  return preparedPath;
}

/** @returns the purses for which the server sent a command */
async function runServer(fair: Market, serverPath: string, preparedPath = runs.newPath()): Promise<unknown[]> {
  const purses: unknown[] = [];
  const process = toPurses(fair, (dispatch) => (request) => {
    purses.push(request.data['purse']);
    return dispatch(request);
  });
  const { settled } = await runs.start(fair, [process], serverPath, (database) => database.takeOver(preparedPath));
  await settled();
  await runs.stop();
  return purses;
}

describe('A process that was prepared for an upgrade', () => {
  it('handles only its parked events and the later ones, also if it was prepared twice', async () => {
    const fair = market();
    const serverPath = runs.newPath();
    await fair.sell('almaz', 'baraka');
    const preparedPath = await prepare(fair, serverPath);
    await fair.sellAt('b', 'almaz');
    await prepare(fair, serverPath, preparedPath);
    await fair.sellAt('b', 'chala');
    expect(await runServer(fair, serverPath, preparedPath)).toEqual(['baraka', 'chala']);
    expect(existsSync(preparedPath)).toBe(false);
  });

  it('keeps the checkpoint that the server has for it', async () => {
    const fair = market();
    const serverPath = runs.newPath();
    await fair.sell('baraka');
    const preparedPath = await prepare(fair, serverPath);
    await fair.sell('chala');
    await runServer(fair, serverPath);
    expect(await runServer(fair, serverPath, preparedPath)).toEqual([]);
  });

  it('begins at the first event if the prepared file is damaged', async () => {
    const fair = market();
    await fair.sell('almaz');
    const preparedPath = runs.newPath();
    writeFileSync(preparedPath, 'This is no database, and it is long enough for SQLite to notice that.'.repeat(9));
    expect(await runServer(fair, runs.newPath(), preparedPath)).toEqual(['almaz']);
  });
});
