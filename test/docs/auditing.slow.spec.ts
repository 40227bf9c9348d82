import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { invariants } from '@jointly/audit';
import { openSqliteEventStore } from '@jointly/event-store';
import { allEvents, associationStream, personStream } from '@jointly/domain';
import { paper, PurchaseStory, testAssociation, roleGranted, withGivenCommands } from '@jointly/domain/testing';
import {
  days,
  eventId,
  later,
  parseStreamId,
  platform,
  type RecordedEvent,
  type JsonObject,
  type PersonId,
} from '@jointly/kernel';
import { createSealer, openKeys } from '@jointly/privacy';
import { jointly } from '../support/harness/command-line';

const root = resolve(__dirname, '../..');
const page = readFileSync(join(root, 'docs/auditing.md'), 'utf8');
const commands = [...page.matchAll(/```sh\n(.*?)```/gs)].map(([, block]) => block!);

const quote = 'Niger seed, 62 birr a kilogram';

/** With a paper that is there in place of the stories’ own. */
const backed = (data: JsonObject): JsonObject =>
  JSON.parse(
    JSON.stringify(data).replaceAll(paper.sha256, createHash('sha256').update(quote).digest('hex')),
  ) as JsonObject;

/** What a server would have written of a story, in a data directory. */
async function record(log: readonly RecordedEvent[], dataDir: string): Promise<void> {
  const keys = openKeys(join(dataDir, 'keys'));
  const { seal } = createSealer(keys.store, keys.secrets);
  const store = await openSqliteEventStore({ directory: join(dataDir, 'log'), clock: 'controlled' });
  const ofCommand = new Map<string, number>();
  const newIds = new Map<string, string>();
  for (const event of withGivenCommands(log)) {
    const { type, stream, revision, metadata } = event;
    const definition = allEvents.find((candidate) => candidate.type === type)!;
    const at = ofCommand.get(`${stream} ${metadata.commandId ?? ''}`) ?? 0;
    ofCommand.set(`${stream} ${metadata.commandId ?? ''}`, at + 1);
    const id = metadata.commandId ? eventId(metadata.commandId, at) : event.eventId;
    const data = seal(definition, backed(event.data), { stream, eventId: id });
    newIds.set(event.eventId, id);
    const causationId = newIds.get(metadata.causationId) ?? metadata.causationId;
    const stored = {
      ...event,
      metadata: { ...metadata, causationId },
      eventId: id,
      schemaVersion: definition.version,
      data,
    };
    await store.append({ stream, expected: revision - 1, events: [stored] });
  }
  await store.close();
  keys.store.close();
}

describe('The audit commands of docs/auditing.md', () => {
  const directory = mkdtempSync(join(tmpdir(), 'jointly-audit-'));
  const story = new PurchaseStory().charge();
  const operator = personStream(platform, 'person_operator' as PersonId);
  const entered = { type: 'PersonRegistered', data: { personId: 'person_operator', name: 'Hawi' } };
  story.world.tell(operator, entered);
  // It is over by the clock of this machine, and holds by that of the log.
  const end = later(story.world.now, days(30));
  const permit = { scope: { purpose: 'Grant', actions: [story.id] }, end };
  story.world.tell(associationStream(testAssociation), roleGranted('person_auditor' as PersonId, 'AUDITOR', permit));
  story.pay(story.members[0]!, 100_00);
  const { log } = story.world;
  const member = log.find(({ type }) => type === 'MemberCostAllocated')!;

  const run = (script: string): string =>
    execFileSync('bash', ['-euc', `jointly() { node '${root}/dist/apps/cli/src/main.js' "$@"; }\n${script}`], {
      cwd: directory,
      stdio: 'pipe',
      encoding: 'utf8',
      env: {
        ...process.env,
        JOINTLY_DATA_DIR: join(directory, 'data'),
        MEMBER: member.data['enterpriseId'] as string,
        PURCHASE: parseStreamId(story.stream).id,
        DAY: '2026-10-05',
        MOMENT: '2027-01-01',
        NUMBER: String(log.indexOf(member) + 1),
      },
    });

  /** Runs `jointly audit` in this process. Names of files are within the directory. */
  function audit(words: string, ...more: string[]) {
    const isFile = (word: string) => /\.\w+$|^(data|papers)$/.test(word);
    const args = words.split(' ').map((word) => (isFile(word) ? join(directory, word) : word));
    return jointly(join(directory, 'data'), ['audit', ...args, ...more]);
  }

  const ending = (code: number, stream: 'out' | 'err', text: RegExp) => ({
    code,
    [stream]: expect.stringMatching(text),
  });

  beforeAll(async () => {
    await record(log, join(directory, 'data'));
    symlinkSync(join(root, 'docs'), join(directory, 'docs'));
    await jointly(join(directory, 'data'), ['projections', 'rebuild']);
  });
  afterAll(() => rmSync(directory, { recursive: true }));

  it('run in the order of the page, verify an export, and explain and prove a saving', () => {
    const answers = commands.map(run);
    expect(answers).toEqual([
      '',
      expect.stringContaining('none of them was changed since'),
      expect.stringMatching(/^The association\n[^]*tables.months-[^]*Why the reliability changed[^]*What changed/),
      expect.stringMatching(/ saved .* \(REALISED, against STANDALONE\)[^]* was billed .*\n +GOODS: /),
      expect.stringMatching(/^The balance of .*: [\d.]+ ETB\n +\d+ /),
      expect.stringContaining('"status"'),
      expect.stringContaining('has signed for this event'),
      expect.stringContaining('still begins with'),
    ]);
  });

  it('detect a changed evidence file', async () => {
    const verify = async () => (await audit('verify data --evidence papers')).out;
    run(`mkdir papers; printf '${quote}' > papers/quote.pdf`);
    expect(await verify()).toContain('The folder has 1 of the 1 papers that events name, unchanged.');
    run('echo . >> papers/quote.pdf');
    expect(await verify()).toMatch(/Wrong: no event names \S*papers.quote.pdf. It was changed, or is another paper./);
  });

  it('ask for an id if several enterprises have the name', async () => {
    const { err } = await audit('explain reop.ndjson', 'Tolosa Oil Press');
    expect(err).toContain('Several enterprises are called Tolosa Oil Press. Give the id of one: enterprise_1, ');
  });

  it('refuse to explain a balance from an export in which payments are hidden', async () => {
    await audit('export reop --permit person_auditor --to some.ndjson');
    const { err } = await audit('explain some.ndjson --figure balance', member.data['enterpriseId'] as string);
    expect(err).toContain('events are hidden here, so the balance can’t be calculated.');
    expect(await audit('verify some.ndjson')).toMatchObject(
      ending(0, 'out', /What hidden events contain could not be checked/),
    );
  });

  it('refuse to export over an unrelated file, or over an export made with wider access rights', async () => {
    run('printf precious > notes.txt');
    expect(await audit('export reop --to notes.txt')).toMatchObject(ending(1, 'err', /is no export of reop/));
    expect(run('cat notes.txt')).toBe('precious');
    const { err } = await audit('export reop --permit person_auditor --to reop.ndjson');
    expect(err).toContain('reop.ndjson may show more than this permit does');
  });

  it('fail to verify a file without events', async () => {
    expect(await audit('verify log.key')).toMatchObject(ending(1, 'err', /no event in/));
  });

  it('fail to verify an export that has only the installation’s own log', async () => {
    run(`grep -v '/reop/' reop.ndjson > platform.ndjson`);
    expect(await audit('verify platform.ndjson')).toMatchObject(ending(1, 'err', /was cut off/));
    writeFileSync(join(directory, 'platform.txt'), (await audit('checkpoint platform')).out);
    expect((await audit('verify platform.ndjson --checkpoint platform.txt')).out).toContain('No fault was found');
  });

  it('check no bookkeeping rule that the page does not list', () => {
    const listed = [...page.matchAll(/^- (.*)[;.]$/gm)].map(([, says]) => says);
    expect(listed).toEqual(expect.arrayContaining(invariants().map(([says]) => says)));
  });

  it('export decrypted names only for events that the export shows', () => {
    const lines = run('cat reop.ndjson').trim().split('\n');
    const recorded = lines.map((line) => JSON.parse(line) as { readonly type: string; readonly id: string });
    const idsOf = (wanted: RegExp) => recorded.filter(({ type }) => wanted.test(type)).map(({ id }) => id);
    expect(idsOf(/^jointly.hidden/)).toEqual([`${operator}/0`]);
    expect(idsOf(/^jointly.opened/).filter((id) => !idsOf(/^[A-Z]/).includes(id))).toEqual([]);
  });

  it('detect figures shown by the server that do not follow from the log', async () => {
    const figures = run(`sed -n 's/.*jointly.shown","id":"\\([a-z]*\\).*/\\1/p' reop.ndjson`);
    expect(figures.trim().split('\n').sort()).toEqual([
      'balances',
      'participation',
      'reliability',
      'results',
      'savings',
    ]);
    const wrong = `sed '/"id":"savings/s/"data":"..../"data":"AAAA/' reop.ndjson > wrong.ndjson`;
    run(wrong);
    expect((await audit('verify wrong.ndjson')).out).toMatch(
      /Wrong: event \d+ of reop: the server showed savings that do not follow from the log/,
    );
  });

  it('report a log that was changed', () => {
    const tampered = 'sed "s/\\"value\\":\\"300\\"/\\"value\\":\\"900\\"/" reop.ndjson > other.ndjson';
    const verify = 'jointly audit verify other.ndjson --key log.key --checkpoint kept.txt';
    expect(run(`${tampered}; ${verify} || echo "ended with $?"`)).toMatch(/Wrong: event \d+ of reop.*ended with 2\n$/s);
  });

  it('continue a truncated export, and end with the same file', async () => {
    const again = () => audit('export reop --names --to reop.ndjson');
    const before = run('cat reop.ndjson');
    run('truncate -s -700 reop.ndjson');
    expect([await again(), await again()]).toMatchObject([{ code: 0 }, { code: 0 }]);
    expect(run('cat reop.ndjson') === before).toBe(true);
  });
});
