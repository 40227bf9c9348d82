import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { entriesOf, purchase } from '@jointly/audit/testing';
import { testAssociation } from '@jointly/domain/testing';
import { openKeys } from '@jointly/privacy';
import { openLog } from '../../../../apps/cli/src/store/places';
import { jointly, type Ran } from '../../../support/harness/command-line';
import { step } from '../../../support/harness/story';
import { Nodes } from '../nodes';
import { startStandIn, type StandIn } from '../stand-in/stand-in';

const events = entriesOf(purchase().world.log).map(({ event }) => event!);
const nodes = new Nodes();
const auditor = nodes.newDirectory();
const file = (name: string): string => join(auditor, name);

let databases: StandIn[];
let masterKey: string;
/** Where the log is now. */
let data = nodes.newDirectory();
let url = 'sqlite:';
let recorded = 0;

/** Runs a command of the operator, which has to succeed, and returns what it printed. */
async function operator(...args: string[]): Promise<string> {
  const { code, out, err } = await jointly(data, args, { JOINTLY_EVENT_STORE_URL: url, JOINTLY_MASTER_KEY: masterKey });
  if (code !== 0) throw new Error(err);
  return out;
}

async function recordTenEvents(): Promise<void> {
  const log = await openLog(url, data, 'controlled', Buffer.from(masterKey, 'base64url'));
  for (const event of events.slice(recorded, (recorded += 10)))
    await log.store.append({ stream: event.stream, expected: event.revision - 1, events: [event] });
  // On EventStoreDB, this waits until the copy from which exports are made has the events.
  await log.store.copyAt?.(await log.store.head());
  await log.close();
}

async function moveTo(target: string): Promise<void> {
  await operator('store', 'migrate', '--from', url, '--to', target);
  url = target;
  await recordTenEvents();
}

async function exportTo(name: string): Promise<string> {
  await operator('audit', 'export', testAssociation, '--to', file(name));
  return name;
}

async function keep(name: string): Promise<void> {
  writeFileSync(file(`${name}.key`), await operator('audit', 'key'));
  writeFileSync(file(`${name}.txt`), await operator('audit', 'checkpoint', testAssociation));
}

const verify = (name: string, key = 'first', checkpoint = 'first'): Promise<Ran> => {
  const kept = ['--key', file(`${key}.key`), '--checkpoint', file(`${checkpoint}.txt`)];
  return jointly(auditor, ['audit', 'verify', file(name), ...kept]);
};

const accepted = (says: RegExp) => ({ code: 0, out: expect.stringMatching(says) as string, err: '' });
const afterMove = accepted(/first 10 match the checkpoint[^]*has another id.*a copy[^]*Ask[^]*No fault was found/);

beforeAll(async () => {
  databases = [await startStandIn(), await startStandIn()];
  openKeys(join(data, 'keys')).store.close();
  masterKey = readFileSync(join(data, 'keys', 'master.key'), 'utf8').trim();
  await recordTenEvents();
  await keep('first');
  await exportTo('continued.ndjson');
});

afterAll(async () => {
  await nodes.discard();
  for (const database of databases) database.stop();
});

test('An auditor’s key and checkpoint still verify exports after the log moves to EventStoreDB and back', async () => {
  await step('verifies an export after a move to EventStoreDB, and is shown the key for the new log id', async () => {
    await moveTo(databases[0]!.url);
    await keep('second');
    const result = await verify(await exportTo('second.ndjson'));
    expect(result).toEqual(afterMove);
    expect(result.out).toContain(readFileSync(file('second.key'), 'utf8'));
  });

  await step('can combine a checkpoint and a key from before and after the move, both ways', async () => {
    expect(await verify('second.ndjson', 'second', 'first')).toEqual(afterMove);
    expect(await verify('second.ndjson', 'first', 'second')).toEqual(accepted(/first 20 match/));
  });

  await step('checks the proof of an event and the proof that the log has only grown', async () => {
    await operator('audit', 'prove', file('second.ndjson'), `${testAssociation}/15`, '--to', file('event.proof'));
    await operator('audit', 'prove', file('second.ndjson'), file('first.txt'), '--to', file('growth.proof'));
    expect(await verify('event.proof')).toEqual(accepted(/is event 15 of[^]*has another id/));
    expect(await verify('growth.proof')).toEqual(accepted(/still begins with the 10 events[^]*has another id/));
    const key = readFileSync(file('first.key'), 'utf8').trim();
    const { status, stderr } = spawnSync(process.execPath, ['docs/check-proof.mjs', file('event.proof'), key]);
    expect([status, String(stderr)]).toEqual([0, expect.stringContaining('has another id')]);
  });

  await step('verifies an export after a move back, where the log has its first id again', async () => {
    await exportTo('continued.ndjson');
    await moveTo('sqlite:');
    const result = await verify(await exportTo('back.ndjson'));
    expect(result).toEqual(accepted(/first 10 match/));
    expect(result.out).not.toContain('another id');
  });

  await step('verifies an export after a move to a second database, which was then restored', async () => {
    await moveTo(databases[1]!.url);
    await exportTo('continued.ndjson');
    await operator('store', 'restored');
    rmSync(join(data, 'log-copy'), { recursive: true });
    await recordTenEvents();
    expect(await verify(await exportTo('restored.ndjson'))).toEqual(afterMove);
  });

  await step('verifies an export on a new machine, and one that was continued through all moves', async () => {
    data = nodes.newDirectory();
    await moveTo('sqlite:');
    expect(await verify(await exportTo('last.ndjson'))).toEqual(afterMove);
    expect(await verify(await exportTo('continued.ndjson'))).toEqual(afterMove);
  });
});
