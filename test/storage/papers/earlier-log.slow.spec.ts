import { randomBytes } from 'node:crypto';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { SharedFolder } from '@jointly/privacy';
import { checkDatabase } from '../../../apps/api/src/doctor/database';
import { checkPapers } from '../../../apps/api/src/doctor/places';
import { readSettings } from '../../../apps/api/src/core/settings/settings';
import { jointly } from '../../support/harness/command-line';
import { isLongRun } from '../../support/harness/long-run';
import { SpawnedServer, startFails } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { enterWithPaper } from '../backup/scene';
import { Nodes } from '../eventstoredb/nodes';
import { startStandIn, type StandIn } from '../eventstoredb/stand-in/stand-in';
import { startBucket } from './bucket-stand-in';

const masterKey = { JOINTLY_MASTER_KEY: randomBytes(32).toString('base64') };
const refusal = /There is no log in .* has files of an earlier log.*To start anew on purpose/;

let database: StandIn;
let nodes: Nodes;
beforeEach(async () => {
  database = await startStandIn();
  nodes = new Nodes();
});
afterEach(async () => {
  await nodes.discard();
  database.stop();
});

async function newPlace(kind: string): Promise<string> {
  if (kind === 'folder') return nodes.newDirectory();
  const bucket = await startBucket();
  afterTest(() => bucket.stop());
  return bucket.setting;
}

async function storePaper(settings: Record<string, string>): Promise<string> {
  const server = await SpawnedServer.here(nodes.newDirectory(), settings);
  await enterWithPaper(server, await found(server, 'village', 1));
  await server.stop();
  return server.directory;
}

// CI meets each kind of place and each store once. The long run has all pairs.
describe.each([
  ['folder', 'SQLite'],
  ['bucket', 'EventStoreDB'],
])('A %s with the papers of a lost log', (kind, storeInCi) => {
  const stores = isLongRun ? ['EventStoreDB', 'SQLite'] : [storeInCi];

  it.each(stores)('keeps a new server from creating a log on %s', async (store) => {
    const isEmbedded = store === 'SQLite';
    const url = isEmbedded ? 'sqlite:' : database.url;
    const before = { ...masterKey, JOINTLY_EVENT_STORE_URL: url, JOINTLY_PAPERS_DIR: await newPlace(kind) };
    await storePaper(before);
    await database.restore(0);

    const settings = { ...before, JOINTLY_DATA_DIR: nodes.newDirectory() };
    const message = await startFails(settings);
    expect(message).toMatch(refusal);
    expect(message).not.toContain('    at ');
    expect(database.log.records).toEqual([]);
    expect(readdirSync(settings.JOINTLY_DATA_DIR, { recursive: true }).join()).not.toMatch(/\.db|\.key/);
    const finding = await (isEmbedded ? checkPapers : checkDatabase)(readSettings(settings));
    expect(finding).toEqual({ level: 'failure', text: expect.stringMatching(refusal) });

    const anew = { ...before, JOINTLY_PAPERS_DIR: await newPlace(kind) };
    await (await SpawnedServer.here(settings.JOINTLY_DATA_DIR, anew)).stop();
  });
});

it('The marker file alone shows that an emptied database had a log', async () => {
  const papers = nodes.newDirectory();
  await new SharedFolder(join(papers, 'bids')).write('place-1', Buffer.from(''));
  const settings = { ...masterKey, JOINTLY_EVENT_STORE_URL: database.url, JOINTLY_PAPERS_DIR: papers };
  expect(await startFails({ ...settings, JOINTLY_DATA_DIR: nodes.newDirectory() })).toMatch(refusal);
});

it('A server joins a log that another one creates while it looks at the papers', async () => {
  let logId: string | undefined;
  const second = await nodes.open(database, {
    async objectToNewLog() {
      ({ logId } = (await nodes.open(database)).identity);
      return new Error('The first server has written its marker file.');
    },
  });
  expect(second.identity.logId).toBe(logId);
});

it('A log can be moved to an empty database and keep its papers, and a new server can then join it', async () => {
  const embedded = { ...masterKey, JOINTLY_PAPERS_DIR: nodes.newDirectory() };
  const directory = await storePaper(embedded);
  const moved = { ...embedded, JOINTLY_EVENT_STORE_URL: database.url };
  expect(await jointly(directory, ['store', 'migrate', '--from', 'sqlite:'], moved)).toMatchObject({ code: 0 });
  await (await SpawnedServer.here(nodes.newDirectory(), moved)).stop();
});

test('No log is created while the place of papers can’t be listed', async () => {
  const papers = nodes.newDirectory();
  writeFileSync(join(papers, 'evidence'), 'a file in place of the folder');
  const directory = nodes.newDirectory();
  const said = await startFails({ JOINTLY_DATA_DIR: directory, JOINTLY_PAPERS_DIR: papers });
  expect([said, readdirSync(directory)]).toEqual([expect.stringContaining("can't be listed"), []]);
});
