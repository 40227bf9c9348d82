import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { archivePath } from '@jointly/console-contract';
import { LogRows } from '@jointly/event-store';
import { startStandIn } from '../../storage/eventstoredb/stand-in/stand-in';
import { eventually, moveClock, type Client } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { signedIn } from '../../support/harness/sign-in';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { foundCompany } from '../../support/scenes/company';
import { statutes } from '../../support/scenes/statutes';
import { evidence as keptElsewhere, found, giveRole, type Village } from '../../support/scenes/village';

let server: SpawnedServer;
let work: string;

async function start(settings: Record<string, string> = {}): Promise<void> {
  work = freshDirectory();
  afterTest(() => rmSync(work, { recursive: true }));
  server = await SpawnedServer.here(undefined, settings);
  afterTest(() => server.discard());
}

async function request(path: string, subject: string, init: RequestInit = {}): Promise<Response> {
  const headers = {
    authorization: `Bearer ${await server.token(subject)}`,
    'jointly-association': subject.split('@')[1]!,
    ...(init.body && { 'content-type': 'application/pdf' }),
  };
  return fetch(`${server.url}${path}`, { headers, ...init });
}

const download = (subject: string, init?: RequestInit) => request('/association-archive', subject, init);
const bytesOf = async (response: Promise<Response>) => Buffer.from(await (await response).arrayBuffer());
const passphraseOf = async (client: Client) => (await client.ask('{ archive { passphrase } }')).archive?.passphrase;

async function upload(text: string, subject = 'coordinator@village', padding = 0) {
  const body = new Uint8Array(Buffer.concat([Buffer.from(`%PDF-${text}`), randomBytes(padding)]));
  return (await (await request('/evidence', subject, { method: 'POST', body })).json()) as typeof keptElsewhere;
}

/** Runs the shipped command, without a data directory. */
function unpack(bytes: Buffer, passphrase: string, to: string) {
  const file = join(work, 'archive.age');
  writeFileSync(file, bytes);
  const args = ['dist/apps/cli/src/main.js', 'association', 'unpack', file, '--to', join(work, to)];
  return spawnSync(process.execPath, args, { input: `${passphrase}\n`, encoding: 'utf8' });
}

/** Unpacks an archive, and runs the command that this prints. Returns its verdict, and all unpacked bytes. */
async function open(bytes: Buffer, passphrase: string, to: string) {
  const { stdout, stderr } = unpack(bytes, passphrase, to);
  expect(stderr).toBe('');
  expect(stdout).not.toContain('Do not run');
  const printed = stdout
    .split(`\nnode "${resolve('dist/apps/cli/src/main.js')}" `)[1]!
    .trim()
    .replaceAll('"', '')
    .split(' ');
  const { code, out, err } = await jointly(work, printed);
  expect(code === 0 ? 'sound' : out + err).toBe('sound');
  const files = readdirSync(join(work, to), { recursive: true, withFileTypes: true }).filter((file) => file.isFile());
  return { out, all: files.map((file) => readFileSync(join(file.parentPath, file.name), 'latin1')).join('\n') };
}

function countEvents(type: string, log = 'log'): Promise<number> {
  const rows = new LogRows(join(server.directory, log));
  const bodies = [...rows.rows('village' as never)].map(({ body }) => body);
  rows.close();
  return Promise.resolve(bodies.filter((body) => body.endsWith(`"type":"${type}"}]`)).length);
}

/** One member votes itself, and one on paper. The minutes have three papers, of which the server loses two. */
async function holdMeeting(village: Village) {
  const { by, clusterId, members } = village;
  const proposal = { title: 'REOP plc', clusterId, rules: statutes(), registrationDueAt: '2027-01-01T00:00:00Z' };
  const { consortiumId } = await by.coordinator.does('proposeConsortium', proposal, 'consortiumId');
  await foundCompany(village, consortiumId);
  const times = { startsAt: '2026-01-14T08:00:00Z', endsAt: '2026-01-14T10:00:00Z' };
  const agenda = [{ subject: 'RESOLUTION', text: 'Shall we open on Sundays?' }];
  const call = { consortiumId, title: 'Assembly', agenda, ...times };
  const { meetingId } = await by.coordinator.does('callMeeting', call, 'meetingId');
  await moveClock(server, times.startsAt);
  const itemId = `${meetingId}_01`;
  await members[0]!.by.does('castBallot', { itemId, enterpriseId: members[0]!.enterpriseId, choice: 'FOR' });
  const onPaper = { itemId, enterpriseId: members[1]!.enterpriseId, choice: 'AGAINST' };
  await by.coordinator.doesApproved('castBallot', { ...onPaper, evidence: await upload('A ballot on paper') });
  await moveClock(server, times.endsAt);
  const papers = [await upload('The minutes', undefined, 9_000_000), await upload('Lost'), await upload('Damaged')];
  for (const evidence of papers) await by.coordinator.does('recordMinutes', { meetingId, evidence });
  const [, lost, damaged] = papers.map(({ sha256 }) => sha256) as [string, string, string];
  rmSync(join(server.directory, 'evidence/village', lost));
  writeFileSync(join(server.directory, 'evidence/village', damaged), 'Other bytes');
  return [lost, damaged, keptElsewhere.sha256];
}

/** Enters an enterprise with a delegate, whose appointment has a paper. Returns the ids of both. */
async function enterWithPaper({ association, by, clusterId }: Village, name: string): Promise<string[]> {
  const evidence = await upload(`The paper of ${name}`, `coordinator@${association}`);
  const firm = { name, registrationNumber: name, kind: 'FIRM', size: 'MICRO', clusterId, sector: 'Oil' };
  const delegate = { person: { name: 'A delegate' }, scopes: ['BOOK'], evidence };
  const ids = 'enterpriseId proposals { person { id } }';
  const entered = await by.coordinator.does('registerEnterprise', { ...firm, delegate }, ids);
  return [entered['proposals'][0].person.id, entered.enterpriseId];
}

test('An association takes its archive, and verifies it without the host', async () => {
  await start();
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const neighbour = await found(server, 'neighbour', 0, ['coordinator', 'treasurer']);
  const { coordinator } = village.by;
  await enterWithPaper(neighbour, 'Rival Mill');
  for (const id of await enterWithPaper(village, 'Forgotten Mill'))
    await coordinator.does('eraseEntry', { id, reason: 'OBJECTION' });
  const missingPapers = await holdMeeting(village);
  const permit = (scope = {}) => ({
    role: 'AUDITOR',
    scope: { purpose: 'End', ...scope },
    end: '2026-03-01T00:00:00Z',
  });
  const auditor = await giveRole(server, village, 'auditor@village', permit());
  const limited = await giveRole(server, village, 'limited@village', permit({ end: '2026-01-10T00:00:00Z' }));

  await step('It takes the consent of two officers, and is only for officers and full auditors', async () => {
    expect([await passphraseOf(coordinator), (await download('coordinator@village')).status]).toEqual([undefined, 403]);
    for (const { by } of [village, neighbour]) await by.coordinator.doesApproved('allowArchive', {});
    for (const other of [limited, village.members[0]!.by]) expect(await passphraseOf(other)).toBeUndefined();
    for (const other of ['limited@village', 'delegate0@village']) expect((await download(other)).status).toBe(403);
    const passphrases = await Promise.all([coordinator, auditor, neighbour.by.coordinator].map(passphraseOf));
    expect(new Set(passphrases).size).toBe(3);
  });

  const passphrase: string = await passphraseOf(coordinator);
  let whole: Buffer;

  await step('Only a whole download is recorded', async () => {
    await (await download('treasurer@village')).body!.cancel();
    await download('treasurer@village', { method: 'HEAD' });
    whole = await bytesOf((await signedIn(server, coordinator))(`/village/${archivePath.join('/')}`));
    await eventually(() => countEvents('ArchiveTaken'), Boolean);
  });

  await step('A cut file and a wrong passphrase are refused, and leave nothing', async () => {
    expect(unpack(whole.subarray(0, -1), passphrase, 'cut').stderr).toContain('The file is cut off');
    expect(unpack(whole, await passphraseOf(auditor), 'cut').stderr).toContain('This passphrase does not open');
    expect(readdirSync(work)).toEqual(['archive.age']);
  });

  await step('The command line verifies the file as it is, and says that papers are missing', async () => {
    writeFileSync(join(work, 'archive.age'), whole);
    const args = ['dist/apps/cli/src/main.js', 'audit', 'verify', join(work, 'archive.age')];
    const { status, stdout } = spawnSync(process.execPath, args, { input: `${passphrase}\n`, encoding: 'utf8' });
    expect([status, stdout]).toEqual([0, expect.stringMatching(/\n\n\d+ papers are missing, as named above\..*\n$/)]);
    expect(stdout).not.toContain('The signature was not checked');
  });

  await step('The officers’ archive has no vote, nothing erased, and nothing of others', async () => {
    // A killed run has left this.
    mkdirSync(join(work, 'officers.unpacking/papers'), { recursive: true });
    writeFileSync(join(work, 'officers.unpacking/papers/half.pdf'), '%PDF');
    const { out, all } = await open(whole, passphrase.toLowerCase().replaceAll('-', ' '), 'officers');
    expect(out).toMatch(/village: \d+ events, of which 3 are hidden[^]*marked as votes/);
    expect(out.match(/^Note: .*/gm)).toEqual([expect.stringContaining('they count who voted')]);
    for (const text of ['%PDF-The minutes', 'Presser 2', ...missingPapers]) expect(all.includes(text)).toBe(true);
    const masterKey = readFileSync(join(server.directory, 'keys/master.key'), 'utf8').trim();
    const others = ['neighbour', 'Rival Mill', neighbour.clusterId, 'Forgotten Mill', '"choice"', 'A ballot on paper'];
    expect([...others, masterKey].filter((text) => all.includes(text))).toEqual([]);
    const missing = readFileSync(join(work, 'officers/missing-papers.txt'), 'utf8');
    for (const text of [...missingPapers, 'Its owner was erased']) expect(missing).toContain(text);
    const { out: names } = await jointly(work, ['audit', 'names', join(work, 'officers/log.ndjson')]);
    expect(names).toContain('Almaz');
    expect(names).not.toMatch(/operator|Forgotten/i);
  });

  await step('The auditor’s archive has the whole log, and is a recorded look', async () => {
    const { out, all } = await open(await bytesOf(download('auditor@village')), await passphraseOf(auditor), 'auditor');
    expect(out).toContain('everybody was allowed to do what they did');
    expect(
      ['"choice":"AGAINST"', 'A ballot on paper', '"view":"EXPORT"'].filter((text) => !all.includes(text)),
    ).toEqual([]);
    expect(
      await eventually(
        () => countEvents('ArchiveTaken'),
        (count) => count > 1,
      ),
    ).toBe(2);
  });
});

test('The archive of an association on EventStoreDB verifies too', async () => {
  const standIn = await startStandIn();
  afterTest(() => standIn.stop());
  const masterKey = randomBytes(32).toString('base64');
  await start({ JOINTLY_EVENT_STORE_URL: standIn.url, JOINTLY_MASTER_KEY: masterKey, JOINTLY_CLOCK: 'wall' });
  const { by } = await found(server, 'village', 0, ['coordinator', 'treasurer']);
  await by.coordinator.doesApproved('allowArchive', {});
  const { out } = await open(await bytesOf(download('treasurer@village')), await passphraseOf(by.treasurer), 'all');
  expect(out).toContain('everybody was allowed to do what they did');
  expect(existsSync(join(work, 'all/missing-papers.txt'))).toBe(false);
  await eventually(() => countEvents('ArchiveTaken', 'log-copy'), Boolean);
});
