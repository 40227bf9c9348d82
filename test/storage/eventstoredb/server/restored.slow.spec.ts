import { execSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { mapAsync } from 'es-toolkit';
import { isTransient, LogStopped, noStream, OutcomeUnknown } from '@jointly/event-store';
import { deliveredAfter, exampleAppend, linseed, sesame } from '../../contract/example-events';
import { Client } from '../../../support/harness/client';
import { jointly } from '../../../support/harness/command-line';
import { SpawnedServer, startFails } from '../../../support/harness/spawned-server';
import { found } from '../../../support/scenes/village';
import { isComplete, Nodes, until, type Log } from '../nodes';
import { startStandIn, type StandIn } from '../stand-in/stand-in';

let standIn: StandIn;
let nodes: Nodes;
beforeEach(async () => {
  standIn = await startStandIn();
  nodes = new Nodes();
});
afterEach(async () => {
  await nodes.discard();
  standIn.stop();
});

describe('A running server whose EventStoreDB is restored from a backup', () => {
  async function withBackup() {
    const log = await nodes.open(standIn, { quiet: 3_600_000 });
    await log.append(exampleAppend(sesame, noStream, 2));
    await isComplete(log);
    return { log, backup: standIn.log.records.length };
  }

  /** The first append may meet the broken connection, and then its outcome is unknown. */
  async function refusesToAppend(log: Log): Promise<void> {
    await expect(log.append(exampleAppend(linseed))).rejects.toThrow(/has lost events|has stopped|is not known/);
    await expect(log.append(exampleAppend(linseed))).rejects.toThrow(LogStopped);
  }

  it('refuses all appends, and reports how many events exist only in its local copy', async () => {
    const { log, backup } = await withBackup();
    await log.append(exampleAppend(sesame, 1, 3));
    await deliveredAfter(log);
    await standIn.restore(backup);
    await refusesToAppend(log);
    await expect(log.head()).rejects.toThrow(LogStopped);
    expect(standIn.log.records).toHaveLength(backup);
    expect(log.status()).toMatchObject({
      state: 'stopped',
      error: expect.stringMatching(/may have been restored.* 3 events are only in .*kaffa from event 3/) as string,
    });
  });

  it('refuses appends if the restore lost events that it wrote, even if they never reached its local copy', async () => {
    const { log, backup } = await withBackup();
    standIn.faults.silence = true;
    await log.append(exampleAppend(sesame, 1));
    await standIn.restore(backup);
    await refusesToAppend(log);
    expect(standIn.log.records).toHaveLength(backup);
  });

  it('stops even if another server has since written more events than the restore lost', async () => {
    const { log, backup } = await withBackup();
    await log.append(exampleAppend(sesame, 1));
    await deliveredAfter(log);
    const elsewhere = await startStandIn({ log: standIn.log });
    standIn.stop();
    standIn.log.restoreTo(backup);
    await (await nodes.open(elsewhere)).append(exampleAppend(sesame, 1, 5, 'other'));
    await standIn.start();
    await until(() => log.status().state === 'stopped');
    expect(log.status().error).toMatch(/ 1 event is only in /);
    elsewhere.stop();
  });

  it('resumes by itself if the database has the lost events again', async () => {
    const { log, backup } = await withBackup();
    await log.append(exampleAppend(sesame, 1));
    await deliveredAfter(log);
    const lost = standIn.log.records.slice(backup);
    await standIn.restore(backup);
    await until(() => log.status().state === 'stopped');
    standIn.log.append(sesame, 1, lost);
    await until(() => log.status().state !== 'stopped');
    expect((await log.append(exampleAppend(sesame, 2))).revision).toBe(3);
    expect((await deliveredAfter(log)).events).toHaveLength(4);
  });

  it('keeps the count current while further restores change what is lost', async () => {
    const { log, backup } = await withBackup();
    for (const revision of [1, 2, 3]) await log.append(exampleAppend(sesame, revision));
    await deliveredAfter(log);
    const [firstLost] = standIn.log.records.slice(backup);
    const reports = (count: string) => until(() => log.status().error?.includes(` ${count} only in `) === true);
    await standIn.restore(backup + 2);
    await reports('1 event is');
    await standIn.restore(backup);
    await reports('3 events are');
    standIn.log.append(sesame, 1, [firstLost!]);
    await reports('2 events are');
  });

  it('throws OutcomeUnknown for an append that was under way, since its events may come back', async () => {
    const { log, backup } = await withBackup();
    await log.append(exampleAppend(sesame, 1));
    standIn.faults.onAppend('stall after commit');
    const outcome = log.append(exampleAppend(linseed)).catch((fault: unknown) => fault);
    await until(() => standIn.log.streams.has(linseed));
    await standIn.restore(backup);
    expect(await outcome).toBeInstanceOf(OutcomeUnknown);
  });

  it('gives waiting readers a transient error, since the events may come back', async () => {
    const { log, backup } = await withBackup();
    standIn.faults.silence = true;
    await log.append(exampleAppend(sesame, 1));
    const outcome = deliveredAfter(log).catch((fault: unknown) => fault);
    await log.head();
    await standIn.restore(backup);
    expect(isTransient(await outcome)).toBe(true);
  });

  it('keeps working if the backup has all events', async () => {
    const { log, backup } = await withBackup();
    await standIn.restore(backup);
    expect((await log.append(exampleAppend(sesame, 1))).revision).toBe(2);
  });
});

/** Runs the commands of the manual as they stand there, and returns what they printed. */
async function followManual({ directory }: SpawnedServer, settings: object): Promise<string> {
  const [, section] = readFileSync('docs/operations/eventstoredb.md', 'utf8').split('## After a restore');
  const blocks = [...section!.split('\n## ')[0]!.matchAll(/```sh\n(.*?)```/gs)].map(([, lines]) => lines!.trim());
  const cwd = nodes.newDirectory();
  symlinkSync(directory, join(cwd, 'data'));
  let printed = '';
  for (const block of blocks) {
    if (!block.startsWith('jointly ')) execSync(`set -e\n${block}`, { cwd });
    for (const [, command] of block.matchAll(/^ *jointly (.*)/gm)) {
      const ran = await jointly(directory, command!.split(' '), settings);
      expect(ran).toMatchObject({ code: 0 });
      printed += ran.out;
    }
  }
  return printed;
}

it('Two servers refuse commands after an EventStoreDB restore, and the manual saves the lost events, also a second time', async () => {
  const settings = {
    JOINTLY_EVENT_STORE_URL: standIn.url,
    JOINTLY_MASTER_KEY: randomBytes(32).toString('base64'),
    JOINTLY_PAPERS_DIR: nodes.newDirectory(),
    JOINTLY_CLOCK: 'wall',
  };
  const servers = [await SpawnedServer.here(undefined, settings), await SpawnedServer.here(undefined, settings)];
  const { directory } = servers[0]!;
  const { coordinator } = (await found(servers[0]!, 'village', 0)).by;
  const backup = standIn.log.records.length;
  await coordinator.does('registerSupplier', { name: 'Union' });
  for (const server of servers) await coordinator.on(server).ask('{ me { person { id } } }');
  expect(await jointly(directory, ['store', 'lost'], settings)).toMatchObject({ code: 0, out: '' });
  await standIn.restore(backup);

  for (const server of servers) {
    await expect(coordinator.on(server).does('registerSupplier', { name: 'Mill' })).rejects.toThrow('UNAVAILABLE');
    const health = await fetch(`${server.url}/health/ready`);
    const error = expect.stringMatching(/may have been restored from a backup\. 1 event is only in /) as string;
    expect([health.status, await health.json()]).toMatchObject([503, { log: { state: 'stopped', error } }]);
    await server.stop();
  }
  const message = await startFails({ ...settings, JOINTLY_DATA_DIR: directory });
  const [, from] = /1 event is only in .*: village from event (\d+)\. .*“After a restore”/.exec(message)!;
  const printed = await followManual(servers[0]!, settings);
  expect(printed).toMatch(new RegExp(`village has lost 1 event.*\n.*\n  ${from}  .*Almaz.*Union`));
  expect(printed).toContain('“After a restore” in docs/operations/backup.md');

  const after = await SpawnedServer.here(directory, settings);
  await expect(coordinator.on(after).ask('{ me { person { id } } }')).rejects.toThrow('TOKEN_BEFORE_RESTORE');
  const secondBackup = standIn.log.records.length;
  const coordinatorAfter = await Client.of(after, 'coordinator@village', 'village');
  await coordinatorAfter.does('registerSupplier', { name: 'Mill' });
  await coordinatorAfter.ask('{ me { person { id } } }');
  await after.stop();
  await standIn.restore(secondBackup);
  expect((await followManual(after, settings)).match(/Union|Mill/g)).toEqual(['Mill']);

  const folders = readdirSync(directory).filter((name) => name.startsWith('before-restore-'));
  const lostInFolders = await mapAsync(
    folders,
    (name) => jointly(directory, ['store', 'lost', join(directory, name)], settings),
    { concurrency: 1 },
  );
  expect(lostInFolders.map(({ out }) => out.match(/Union|Mill/g)?.join()).sort()).toEqual(['Mill', 'Union']);
  for (const server of [await SpawnedServer.here(directory, settings), servers[1]!]) await server.discard();
});
