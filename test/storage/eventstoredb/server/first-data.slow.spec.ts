import { randomBytes } from 'node:crypto';
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Position } from '@jointly/event-store';
import { systemActor } from '@jointly/kernel';
import { SharedFolder } from '@jointly/privacy';
import { readModels } from '@jointly/read-models';
import { FirstData } from '@jointly/installation';
import { openInstallation, type Installation } from '@jointly/installation';
import { createLogger } from '../../../../apps/api/src/core/http/log';
import { readSettings } from '../../../../apps/api/src/core/settings/settings';
import { association, gather } from '../../../bench/servers/crowd';
import { Nodes } from '../nodes';
import { startStandIn, type StandIn } from '../stand-in/stand-in';

const never = new AbortController().signal;
const masterKey = randomBytes(32).toString('base64');

let standIn: StandIn;
let nodes: Nodes;
let shared: string;
const servers: Installation[] = [];
beforeEach(async () => {
  standIn = await startStandIn();
  nodes = new Nodes();
  shared = nodes.newDirectory();
});
afterEach(async () => {
  for (const server of servers.splice(0)) await server.close();
  await nodes.discard();
  standIn.stop();
});

async function start(
  directory = nodes.newDirectory(),
  papersDir: string | undefined = shared,
  log = createLogger('silent'),
): Promise<Installation> {
  const settings = readSettings({
    JOINTLY_DATA_DIR: directory,
    JOINTLY_PAPERS_DIR: papersDir,
    JOINTLY_EVENT_STORE_URL: standIn.url,
    JOINTLY_MASTER_KEY: masterKey,
  });
  const server = await openInstallation(settings, log);
  servers.push(server);
  return server;
}

const sharedBy = (server: Installation, directory: string): FirstData =>
  new FirstData(new SharedFolder(join(shared, 'first-data')), server.keys.secrets.firstData, directory, 0);

/** Resolves when all read models have reached the end of the log. */
const allShown = async ({ models }: Installation): Promise<void> =>
  models.status.waitFor(
    readModels.map(({ name }) => name),
    await models.head(),
    60_000,
  );

/** A server with some events, which has shared its complete data. */
async function startAndShare() {
  const directory = nodes.newDirectory();
  const server = await start(directory);
  await gather(server.executor, server.keys.secrets, { enterprises: 3, invited: 1, listed: 0 });
  await allShown(server);
  const data = sharedBy(server, directory);
  expect(await data.share(never)).toBe(true);
  return { server, data };
}

describe('A new server on a shared log', () => {
  it('starts from the read models that another server shared, and follows the log from there', async () => {
    const { server } = await startAndShare();
    standIn.faults.silence = true;
    const second = await start();
    expect(await second.models.acrossAssociations.associationIds()).toEqual([association]);
    standIn.faults.silence = false;
    standIn.cutSubscriptions('unavailable');
    const name = { name: 'Later', sector: 'Oil', territory: 'Here', stage: 'PERFORMING' };
    const request = { type: 'CreateCluster', association, actor: systemActor, idempotencyKey: 'later', data: name };
    await server.executor.execute(request);
    await allShown(second);
  });

  it('reads the log from the beginning if a part of the shared data is damaged', async () => {
    const { server } = await startAndShare();
    writeFileSync(join(shared, 'first-data/a/log-copy/log.db/0'), randomBytes(1_000));
    const directory = nodes.newDirectory();
    const log = await nodes.open(standIn, { clock: 'wall' });
    await expect(sharedBy(server, directory).take(log)).rejects.toThrow('unable to authenticate data');
    expect(readdirSync(directory)).toEqual([]);
    const second = await start();
    await allShown(second);
    expect(await second.models.acrossAssociations.associationIds()).toEqual([association]);
  });

  it('refuses to copy another server’s read models if they do not match the current log', async () => {
    const { server } = await startAndShare();
    const directory = nodes.newDirectory();
    const data = sharedBy(server, directory);
    const { identity } = server;
    const log = await nodes.open(standIn, { clock: 'wall' });
    const eventAt = (position: Position): ReturnType<typeof log.eventAt> => log.eventAt(position);
    expect(await data.take({ identity: { ...identity, restoreEpoch: 1 }, eventAt })).toBe(false);
    expect(await data.take({ identity, eventAt: () => Promise.resolve(undefined) })).toBe(false);
    expect(readdirSync(directory)).toEqual([]);
    expect(await data.take(log)).toBe(true);
  });
});

it('A server skips publishing its read models for new servers if the log has not grown or it is already publishing them', async () => {
  const { data } = await startAndShare();
  const forget = (name: string): void => rmSync(join(shared, 'first-data', name));
  forget('turn');
  expect(await data.share(never)).toBe(false);
  // Data of another log is replaced.
  writeFileSync(join(shared, 'first-data/contents'), randomBytes(100));
  expect(await Promise.all([data.share(never), data.share(never)])).toContain(false);
});

it('A server on a shared log that keeps documents in its own data directory warns at its start that other servers need them', async () => {
  const log = createLogger('silent');
  const warn = jest.spyOn(log, 'warn');
  await start(undefined, shared, log);
  expect(warn).not.toHaveBeenCalled();
  await start(undefined, '', log);
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('JOINTLY_PAPERS_DIR is not set'));
});
