import { renameSync } from 'node:fs';
import { openDatabase } from '@jointly/sqlite';
import { LogUnreachable, noStream, type EventStoreDbOptions, type LogStatus } from '@jointly/event-store';
import { deliveredAfter, exampleAppend, sesame } from '../../contract/example-events';
import { copyPath } from './copies';
import { Nodes, until, type Log } from '../nodes';
import { startStandIn, type StandIn } from '../stand-in/stand-in';

let standIn: StandIn;
let nodes: Nodes;
let mended: string[];
beforeEach(async () => {
  standIn = await startStandIn();
  nodes = new Nodes();
  mended = [];
});
afterEach(async () => {
  await nodes.discard();
  standIn.stop();
});

const open = (options?: Partial<EventStoreDbOptions>): Promise<Log> =>
  nodes.open(standIn, { onMended: (what) => mended.push(what), ...options });

const stateOf = (log: Log): LogStatus['state'] => log.status().state;

describe('The status of the local copy of an EventStoreDB log', () => {
  test('goes from "catching-up" to "running"', async () => {
    const seen: LogStatus['state'][] = [];
    const log = await open({ onStatus: ({ state }) => seen.push(state) });
    await until(() => stateOf(log) === 'running');
    expect(seen[0]).toBe('catching-up');
    expect(log.status()).toMatchObject({ failedAttempts: 0 });
    expect(log.status().error).toBeUndefined();
  });

  test('is "retrying", with the error and the number of attempts, while subscriptions are refused', async () => {
    const log = await open();
    await until(() => stateOf(log) === 'running');
    standIn.faults.onSubscribe('refuse', 4);
    standIn.cutSubscriptions('unavailable');
    await until(() => log.status().failedAttempts === 4);
    expect(log.status()).toMatchObject({ state: 'retrying', error: expect.stringMatching(/\w/) as string });
    await until(() => stateOf(log) === 'running');
    expect(mended).toEqual([]);
    expect(log.status()).toMatchObject({ failedAttempts: 0 });
  });

  test.each([
    ['that a restarted node is still starting', 600_000, /still starting/, false],
    ['that rights are missing if a restarted node keeps denying access', 100, /may read \$all/, true],
  ])('says %s', async (_, accessPatience, reason, isDenialReported) => {
    const onDenied = jest.fn();
    const log = await open({ accessPatience, patience: 1_000, onDenied });
    await until(() => stateOf(log) === 'running');
    standIn.faults.denying = true;
    await standIn.restart();
    await until(() => reason.test(log.status().error ?? ''));
    await expect(log.head()).rejects.toThrow(LogUnreachable);
    expect(onDenied.mock.calls.length > 0).toBe(isDenialReported);
    standIn.faults.denying = false;
    await until(() => stateOf(log) === 'running');
    expect(mended).toEqual([]);
  });

  test('is "stopped" at a foreign event in one of our streams, and names that event', async () => {
    const log = await open();
    await until(() => stateOf(log) === 'running');
    const contentType = 'application/json';
    const metadata = new Uint8Array();
    standIn.log.append(sesame, 'no_stream', [
      { id: 'a', type: 'T', contentType, data: Buffer.from('{"half'), metadata },
    ]);
    await until(() => stateOf(log) === 'stopped');
    expect(log.status().error).toMatch(/Event 0 of bulkPurchase-kaffa\.sesame is not one of this log/);
    expect(mended).toEqual([]);
  });

  test('is "stopped" if the copy’s file permanently refuses an event, and names the folder', async () => {
    const directory = nodes.newDirectory();
    const log = await open({ directory });
    await until(() => stateOf(log) === 'running');
    const db = openDatabase(copyPath(directory));
    db.exec("CREATE TRIGGER broken BEFORE INSERT ON events BEGIN SELECT RAISE(ABORT, 'no more'); END");
    db.close();
    await log.append(exampleAppend(sesame));
    await until(() => stateOf(log) === 'stopped');
    expect(log.status().error).toMatch(/can't be written: no more.*log-copy/);
  });

  test('is "stopped" if the server comes back without events that the copy has', async () => {
    const log = await open();
    await log.append(exampleAppend(sesame, noStream, 2));
    await deliveredAfter(log);
    standIn.log.restoreTo(standIn.log.records.length - 2);
    await standIn.restart();
    await until(() => stateOf(log) === 'stopped');
    expect(log.status().error).toMatch(/may have been restored.* 2 events are only in .*Keep log-copy\//);
    expect(mended).toEqual([]);
  });

  test('is "running" again with a new client after the client died', async () => {
    const errors: string[] = [];
    const log = await open({ onStatus: ({ error = '' }) => errors.push(error) });
    await until(() => stateOf(log) === 'running');
    standIn.faults.onAppend('not leader, unexplained');
    await log.append(exampleAppend(sesame));
    await until(() => errors.some((error) => error.includes('client died')));
    await until(() => stateOf(log) === 'running');
    expect((await deliveredAfter(log)).events).toHaveLength(1);
  });

  test('shows the error while a new client can’t open the copy, and recovers when it can', async () => {
    const directory = nodes.newDirectory();
    const log = await open({ directory });
    await until(() => stateOf(log) === 'running');
    renameSync(directory, `${directory}-away`);
    standIn.faults.onAppend('not leader, unexplained');
    await log.append(exampleAppend(sesame));
    await until(() => log.status().failedAttempts >= 3);
    expect(log.status()).toMatchObject({
      state: 'retrying',
      error: expect.stringMatching(/does not exist/) as string,
    });
    renameSync(`${directory}-away`, directory);
    await until(() => stateOf(log) === 'running');
    expect(mended).toEqual([]);
  });

  test('is "retrying" while the database client keeps crashing, and "running" once one works', async () => {
    const log = await open();
    await until(() => stateOf(log) === 'running');
    standIn.faults.onRead('not leader, unexplained', 6);
    await until(() => log.status().failedAttempts >= 5);
    expect(log.status()).toMatchObject({
      state: 'retrying',
      error: expect.stringMatching(/client died/) as string,
    });
    await until(() => stateOf(log) === 'running');
    expect(mended).toEqual([]);
  });
});
