import { randomBytes } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { newSecret } from '@jointly/backup';
import { openDatabase } from '@jointly/sqlite';
import { approvedKey } from '../../api/live/follower';
import { isReachedBy, Receivers } from '../../api/messages/receivers';
import { addDevice } from '../../api/push/device';
import { PushService } from '../../api/push/push-service';
import { ask, exchange, ownCode, refresh } from '../../api/sessions/app';
import { startStandIn } from '../../storage/eventstoredb/stand-in/stand-in';
import { startBucket } from '../../storage/papers/bucket-stand-in';
import { Client, eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { freePort } from '../../support/harness/free-port';
import { enterWith, signedIn } from '../../support/harness/sign-in';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { demanded } from '../../support/scenes/tender';
import { found, type Village } from '../../support/scenes/village';

let server: SpawnedServer;
let settings: Record<string, string>;

async function startAnother(directory?: string): Promise<SpawnedServer> {
  const started = await SpawnedServer.here(directory, settings);
  afterTest(() => started.stop().then(() => rmSync(started.directory, { recursive: true, force: true })));
  return started;
}

async function start(newSettings: typeof settings, directory?: string): Promise<void> {
  settings = newSettings;
  server = await startAnother(directory);
}

const run = (command: string, more = {}) => jointly(server.directory, command.split(' '), { ...settings, ...more });

async function request(path: string, subject: string, body?: string): Promise<Response> {
  const headers = { authorization: `Bearer ${await server.token(subject)}`, 'content-type': 'application/pdf' };
  return fetch(`${server.url}${path}`, { headers, ...(body && { method: 'POST', body }) });
}

/** Gives an association a paper that an event names, a sealed bid and a session. Returns the supplier's link. */
async function fill(village: Village): Promise<string> {
  const { association, by, supplierId } = village;
  const purchaseId = await demanded(village);
  const evidence = await (await request('/evidence', `coordinator@${association}`, `%PDF-${association}`)).json();
  const quote = { basis: 'STANDALONE', source: 'A list', quotedAt: '2026-01-04T00:00:00Z', evidence };
  const schedule = [{ from: '0', unitPrice: { amount: '700', currency: 'ETB' } }];
  await by.coordinator.does('declareBaseline', { purchaseId, ...quote, schedule });
  const invitation = { purchaseId, supplierIds: [supplierId], closesAt: '2026-01-12T15:00:00Z', delivery: 'Our store' };
  await by.approver.does('decide', verdict(await by.coordinator.does('inviteSuppliers', invitation, proposals)));
  await exchange(server, await ownCode(by.treasurer));
  const query = `{ bulkPurchase(id: "${purchaseId}") { tender { invited { link } } } }`;
  const halfOf = async (who: Client): Promise<string> => (await who.ask(query)).bulkPurchase.tender.invited[0].link;
  return `${await halfOf(by.coordinator)}&other=${(await halfOf(by.approver)).split('?')[0]}`;
}

/** Founds `village`, and a neighbour whose id begins with that one. `listFiles` also finds the neighbour's files. */
async function foundBoth(listFiles: () => string[]) {
  const officers = ['coordinator', 'treasurer', 'cashier', 'approver', 'verifier'] as const;
  await fill(await found(server, 'village_2', 2, officers));
  const filesOfNeighbour = listFiles();
  expect(filesOfNeighbour.join()).toMatch(/bids\/village_2.*evidence\/village_2.*sessions/);
  const village = await found(server, 'village', 2, officers);
  return { village, bidLink: await fill(village), filesOfNeighbour };
}

async function closeAndAllowErasure({ by }: Village, bidLink: string): Promise<void> {
  await by.coordinator.doesApproved('closeAssociation', {});
  const body = new URLSearchParams({ 'tiers.0.from': '0' });
  const bid = await fetch(server.url + bidLink, { method: 'POST', headers: { origin: server.url }, body });
  expect(await bid.text()).toContain('The association is closed');
  await by.coordinator.doesApproved('allowErasure', {});
  await (await request('/association-archive', 'cashier@village')).arrayBuffer();
  await eventually(
    () => run('association erase village --confirm'),
    ({ code, err }) => code === 1 && err.includes('90 days'),
  );
  await moveClock(server, '2026-04-06T08:00:00Z');
}

function listAssociationsWithKeys({ directory }: SpawnedServer): unknown[] {
  const db = openDatabase(join(directory, 'keys/keys.db'));
  const query = "SELECT DISTINCT association FROM keys WHERE wrapped IS NOT NULL AND association LIKE 'village%'";
  const associations = db.prepare(query).pluck().all();
  db.close();
  return associations;
}

const listFolder = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((file) => file.isFile())
    .map((file) => join(file.parentPath, file.name));

const keepShared = (names: readonly string[]): string[] =>
  names.filter((name) => /\/(evidence|bids|sign-in\/sessions|sign-in\/push)\//.test(name)).sort();

async function expectRestToWork(): Promise<void> {
  for (const command of ['store verify', `audit verify ${server.directory}`, 'projections rebuild directory']) {
    const { code, out, err } = await run(command);
    expect(code === 0 ? err : out + err).toBe('');
  }
  const neighbour = await Client.of(server, 'coordinator@village_2', 'village_2');
  await neighbour.does('registerSupplier', { name: 'New Mill' });
  expect((await neighbour.ask('{ me { person { name } } }')).me.person.name).toBe('Almaz');
}

/** Prepares each way into the association. The result tells which of them are open. */
async function prepareWaysIn({ by, members, ...village }: Village, bidLink: string, key: string) {
  const browse = await signedIn(server, by.coordinator);
  const app = await exchange(server, await ownCode(by.cashier));
  const feedQuery = `{ calendarFeed(enterpriseId: "${members[0]!.enterpriseId}") { path } }`;
  const { calendarFeed } = await members[0]!.by.ask(feedQuery);
  const answers = async (token: string, query: string) => !(await ask(server, { access_token: token }, query)).errors;
  const bearer = await server.token(`coordinator@${village.association}`);
  return async () => ({
    token: await answers(bearer, '{ association { name } }'),
    page: (await browse('/village')).ok,
    app: await answers(app.access_token, '{ association { name } }'),
    refresh: (await refresh(server, app)).status === 200,
    key: await answers(key, '{ eventFeed { __typename } }'),
    calendar: (await fetch(server.url + calendarFeed.path)).ok,
    bid: (await (await fetch(server.url + bidLink)).text()).includes('Niger seed'),
    officers: (await run('sign-in')).out.includes('village/'),
  });
}

/** Waits for a text message. The result tells whether its short link and its page for stopping messages work. */
async function prepareMessageLinks(receivers: Receivers) {
  await receivers.have(1);
  const shortLink = /\/-\/village\/\w+/.exec(receivers.posts[0]!.text)![0];
  const follow = async (path: string) =>
    (await fetch(server.url + path, { redirect: 'manual' })).headers.get('location');
  // The message arrives a moment before the server records its link.
  const stopPage = await eventually(
    () => follow(`${shortLink}?stop`),
    (path) => path !== '/village',
  );
  return async () => ({
    short: (await follow(shortLink)) !== '/village',
    stop: (await (await fetch(server.url + stopPage)).text()).includes('No more messages'),
  });
}

test('The operator erases a closed association, and nothing of another one', async () => {
  const receivers = await Receivers.start();
  const pushService = await PushService.start();
  afterTest(() => Promise.all([receivers.stop(), pushService.stop()]));
  const port = await freePort();
  await start({
    ...receivers.settings,
    ...pushService.settings,
    JOINTLY_PORT: `${port}`,
    JOINTLY_PUBLIC_URL: `http://127.0.0.1:${port}`,
  });
  const { directory } = server;
  // The server may be rewriting its file of devices, which it does through a file that ends in ".new".
  const listFiles = () => keepShared(listFolder(directory)).filter((path) => !path.endsWith('.new'));
  const { village, bidLink, filesOfNeighbour } = await foundBoth(listFiles);
  const { secret } = await approvedKey(village, ['MONEY']);
  await isReachedBy(village, village.members[0]!.personId, { phone: '+251911000001' });
  await addDevice(server, pushService, village.members[0]!.by);

  await step('An open association is refused', async () => {
    expect(await run('association erase village')).toMatchObject({ code: 1, err: expect.stringContaining('Close') });
    for (const id of ['platform', 'nobody', '../village'])
      expect(await run(`association erase ${id} --confirm`)).toMatchObject({ code: 1, out: '' });
    expect((await fetch(`${server.url}/command-line/erase`, { method: 'POST' })).status).toBe(401);
  });

  await closeAndAllowErasure(village, bidLink);
  const tryWaysIn = await prepareWaysIn(village, bidLink, secret);
  const tryMessageLinks = await prepareMessageLinks(receivers);
  const unusedCode = await ownCode(village.by.verifier);
  const before = freshDirectory();
  afterTest(() => rmSync(before, { recursive: true }));
  for (const part of ['keys', 'evidence', 'bids', 'sign-in'])
    cpSync(join(directory, part), join(before, part), { recursive: true });

  await step('Without --confirm, the command only says what it would destroy', async () => {
    const files = listFiles();
    expect((await run('association erase village')).out).toMatch(/Nothing was changed.*papers \(1\).*bids \(1\)/);
    expect(listFiles()).toEqual(files);
    expect(Object.entries(await tryWaysIn()).filter(([, isOpen]) => !isOpen)).toEqual([]);
    expect(await tryMessageLinks()).toEqual({ short: true, stop: true });
  });

  await step('With it, keys and files are destroyed, and every way in is closed', async () => {
    expect((await run('association erase village --confirm')).out).toContain('Village is erased.');
    expect(Object.entries(await tryWaysIn()).filter(([, isOpen]) => isOpen)).toEqual([]);
    expect((await enterWith(server, unusedCode)).status).not.toBe(303);
    expect([listFiles(), listAssociationsWithKeys(server)]).toEqual([filesOfNeighbour, ['village_2']]);
    const filesWithNames = listFolder(directory).filter((file) => /Almaz|Presser 0/.test(readFileSync(file, 'latin1')));
    expect(filesWithNames).toEqual([]);
    await expect(found(server, 'village', 0)).rejects.toThrow('ASSOCIATION_EXISTS');
  });

  await step('The links in its messages are dead', async () => {
    expect(await tryMessageLinks()).toEqual({ short: false, stop: false });
  });

  await step('The next start finishes an erasure that was killed right after its event', async () => {
    await server.stop();
    for (const part of ['keys', 'processes.db']) rmSync(join(directory, part), { recursive: true });
    cpSync(before, directory, { recursive: true });
    await start({}, directory);
    await eventually(
      async () => listFiles(),
      (files) => files.join() === filesOfNeighbour.join(),
    );
    expect(listAssociationsWithKeys(server)).toEqual(['village_2']);
  });

  await step('Checks and backups miss nothing', async () => {
    await expectRestToWork();
    // Without keys, every paper is looked for, also the one that the neighbour keeps elsewhere.
    const { err } = await run('store verify', { JOINTLY_MASTER_KEY: randomBytes(32).toString('base64') });
    expect(err.match(/evidence\/\w+/g)).toEqual(['evidence/village_2']);
    const { publicKey } = await newSecret();
    const backup = await run(`backup create ${before}/backups`, { JOINTLY_BACKUP_PUBLIC_KEY: publicKey });
    expect(backup).toMatchObject({ code: 0, err: '' });
  });
});

test('Servers on EventStoreDB and a bucket erase an association together, after a fault too', async () => {
  const database = await startStandIn();
  const bucket = await startBucket();
  for (const standIn of [database, bucket]) afterTest(() => standIn.stop());
  await start({
    JOINTLY_EVENT_STORE_URL: database.url,
    JOINTLY_MASTER_KEY: randomBytes(32).toString('base64'),
    JOINTLY_PAPERS_DIR: bucket.setting,
  });
  const listFiles = () => keepShared([...bucket.objects.keys()]);
  const { village, bidLink, filesOfNeighbour } = await foundBoth(listFiles);
  await closeAndAllowErasure(village, bidLink);
  const other = await startAnother();
  expect(listAssociationsWithKeys(other)).toEqual(['village', 'village_2']);

  bucket.faults.denies = ['s3:DeleteObject'];
  const failed = await run('association erase village --confirm');
  expect(failed).toMatchObject({ code: 1, err: expect.stringMatching(/Repeat the command.*AccessDenied/) });
  bucket.mend();
  expect((await run('association erase village --confirm')).out).toContain('is erased.');
  expect(listFiles()).toEqual(filesOfNeighbour);
  await eventually(
    async () => listAssociationsWithKeys(other),
    (associations) => associations.join() === 'village_2',
  );
  await expect(village.by.coordinator.on(other).ask('{ association { name } }')).rejects.toThrow('ASSOCIATION_UNKNOWN');
  await expectRestToWork();
});
