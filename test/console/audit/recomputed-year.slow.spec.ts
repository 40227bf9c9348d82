import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { translatorFor } from '@jointly/languages';
import { check } from '../../../apps/verifier/src/check';
import { Views } from '../../../apps/verifier/src/pages/views';
import { caughtUp } from '../../support/harness/caught-up';
import type { Client } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { hashOfPaper, middleYear, villageOfThreeYears } from '../../support/scenes/three-years';
import { giveRole, type Village } from '../../support/scenes/village';
import { personOf } from '../../support/scenes/workshop';
import { signIn, type Page } from '../driver';

let server: SpawnedServer;
let village: Village;
let auditor: Client;
let page: Page;
let exported: string;
let lateMember: string;
let promptMember: string;

const text = async () => (await page.getByRole('main').innerText()).replace(/\s+/g, ' ');
/** What a replay shows below its form. */
const replayed = async () => (await text()).replace(/^.*Only your period/, '');
const follow = (name: string) => page.getByRole('main').getByRole('link', { name }).first().click();

/** Runs `jointly audit` on an export. */
function audit(command: string, contents: string, ...args: string[]) {
  const file = join(server.directory, 'year.ndjson');
  writeFileSync(file, contents);
  return jointly(server.directory, ['audit', command, file, ...args]);
}

/** The parts of the export's line that the tests change. */
interface Shown {
  figures: Record<'saved' | 'participants' | 'kept' | 'balance BANK', number> & { 'balance EXPENSE_RENT'?: number };
  opening: {
    start: string;
    balances: { BANK: number };
    streams: { state: { items?: { $map: [string, { open: number }][] } } }[];
  };
}

const periodLine = () => exported.split('\n').find((line) => line.includes('"id":"period/1"')) ?? '';

/** The export of a server that lies about its opening values or its figures, with a hash that fits. */
function tampered(change: (value: Shown) => unknown): string {
  const line = JSON.parse(periodLine());
  const parsed = JSON.parse(line.value);
  change(parsed);
  const value = JSON.stringify(parsed);
  const data = createHash('sha256').update(value).digest('base64url');
  return exported.replace(periodLine(), () => JSON.stringify({ ...line, value, data }));
}

const inBrowserVerifier = (contents: string) =>
  check({ log: new File([contents], 'year.ndjson'), kept: [], typed: '', papers: [] }, translatorFor('en'), () => {});

beforeAll(async () => {
  server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  village = await villageOfThreeYears(server);
  promptMember = village.members[0]?.enterpriseId ?? '';
  lateMember = village.members[1]?.enterpriseId ?? '';
  const permit = { role: 'AUDITOR', scope: { purpose: '2027', ...middleYear }, end: '2028-03-01T00:00:00Z' };
  auditor = await giveRole(server, village, 'selam@donor', permit);
  await caughtUp(server);
  const headers = { authorization: `Bearer ${await server.token('selam@donor')}`, 'jointly-association': 'village' };
  exported = await (await fetch(`${server.url}/log-export`, { headers })).text();
  [page] = await signIn(server, village, [auditor]);
});
afterAll(() => server?.discard());

describe('An auditor with a permit for only the second of three years', () => {
  it('reaches the recomputed year from the audit page, and sees its figures beside the server’s', async () => {
    await page.goto(`${server.url}/village/audit`);
    await follow('Recompute the year');
    const shown = await text();
    expect(shown).toMatch(/All figures agree.*opening values were taken as given/);
    expect(shown).toMatch(/Recomputed Server Comparison Saving as recorded then 40\.00 ETB 40\.00 ETB Agrees/);
    expect(shown).toMatch(/took part 2 2 Agrees.*kept on time 4 4 Agrees.*with a result 6 6 Agrees/);
    expect(shown).toMatch(
      /Bank [-−]685\.18 [-−]525\.18 [-−]525\.18 Agrees.*Rent and utilities 0\.00 40\.00 40\.00 Agrees/,
    );
    expect(shown).toMatch(/With what was recorded later.*Realised saving 60\.00/);
  });

  it.each([
    ['books', /525\.18.*Rent and utilities.*40\.00/],
    ['indicators', /40\.00/],
  ])('can replay the %s within that year, and sees nothing of other years', async (of, figures) => {
    await page.goto(`${server.url}/village/audit/replay?of=${of}&day=2028-01-31`);
    expect(await text()).toMatch(/before 1 January 2027 is taken as given.*as of 31 December 2027/);
    expect(await text()).toMatch(figures);
    expect(await replayed()).not.toMatch(/Early salt|Late tea|777\.77|555\.55|Next event/);
    await page.goto(`${server.url}/village/audit/replay?of=${of}&day=2026-06-01`);
    expect(await replayed()).toMatch(/can differ\. Nothing was recorded until/);
  });

  it.each(['replay', 'history', 'savings'])(
    'is offered only the joint actions of that year on the audit tab %s',
    async (tab) => {
      await page.goto(`${server.url}/village/audit/${tab}`);
      expect(await text()).toMatch(/Sugar.*Flour.*Oil/);
      expect(await text()).not.toMatch(/Early salt|Late tea/);
    },
  );

  it('can replay a purchase that began the year before, but only from the first day of the permit', async () => {
    const { auditSubjects } = await auditor.ask('{ auditSubjects(search: "Oil") { actions { id } } }');
    await page.goto(`${server.url}/village/audit/replay?of=${auditSubjects.actions[0].id}&day=2027-01-02`);
    expect(await text()).toMatch(/Oil, as of 2 January 2027.*recorded before the period of your permit/);
    expect(await text()).not.toMatch(/Nothing was recorded|Previous event/);
    await follow('Next event');
    expect(await text()).toMatch(/Oil, as of 20 January 2027/);
    expect(await text()).not.toContain('Previous event');
  });

  it.each(['auditor', 'treasurer'])(
    'sees the same changes for an event whether it is replayed by date or by event number, as does the %s',
    async (who) => {
      const client = who === 'auditor' ? auditor : village.by.treasurer;
      const fields = 'lastEntry { sequence } changes { field before { text } after { text } }';
      const ask = async (moment: string) =>
        (await client.ask(`{ replayIndicators(enterpriseId: "${promptMember}", ${moment}) { ${fields} } }`))
          .replayIndicators;
      // The last bill was paid in January, and would be overdue in October.
      const inOctober = await ask('asOf: "2027-10-01T00:00:00Z"');
      expect(inOctober.changes).not.toEqual([]);
      expect(inOctober).toEqual(await ask(`sequence: ${inOctober.lastEntry.sequence}`));
    },
  );

  it('is told which data of other years the export and a traced saving contain', async () => {
    await page.goto(`${server.url}/village/audit/export`);
    expect(await text()).toContain('how much was paid on which earlier day');
    await page.goto(`${server.url}/village/audit/savings`);
    await follow('Rice');
    expect(await text()).toContain('also what happened outside your period');
  });

  it('gets no data of another period by asking for that period', async () => {
    const query = '{ replayPeriod(start: "2020-01-01T00:00:00Z", end: "2030-01-01T00:00:00Z") { startsAt asOf } }';
    const replayPeriod = { startsAt: middleYear.start, asOf: '2027-12-31T20:59:59.999Z' };
    expect(await auditor.ask(query)).toEqual({ replayPeriod });
    expect(await village.members[0]?.by.ask(query)).toEqual({ replayPeriod: null });
  });

  it('gets figures that agree with the server’s from `verify`, both for a download and for the operator’s export', async () => {
    const file = join(server.directory, 'operator.ndjson');
    await jointly(server.directory, ['audit', 'export', 'village', '--permit', await personOf(auditor), '--to', file]);
    for (const contents of [exported, readFileSync(file, 'utf8')]) {
      const { code, out } = await audit('verify', contents);
      expect(out).toContain('The server’s opening values were taken as given');
      expect(out).toContain('Saved: 40.00 ETB. The server agrees.');
      expect(out).toMatch(/not recomputed[^]*in the books: 30\.00 ETB[^]*officers’ word: 10\.00 ETB/);
      expect(out).toContain('Commitments kept on time: 4. The server agrees.');
      expect(out).toContain('Balance, BANK: -525.18 ETB (opening -685.18 ETB). The server agrees.');
      expect(code).toBe(0);
    }
  });

  it('sees each view of the verifier, in which a member’s trust is called unavailable', async () => {
    const views = new Views(await inBrowserVerifier(exported), 'year.ndjson', translatorFor('en'));
    for (const view of ['day', 'months', 'compare']) {
      expect((await views.render(`#view=${view}`)).html).toContain('<td');
      expect((await views.render(`#view=${view}&of=${lateMember}`)).html).toContain('unavailable');
    }
  });

  it('gets figures that agree with the server’s from the verifier in the browser', async () => {
    const report = JSON.stringify((await inBrowserVerifier(exported)).sections);
    expect(report).toMatch(
      /taken as given.*Saving as recorded then: 40.00 ETB. The server agrees.*Balance, Rent and utilities: 40/,
    );
    expect(report).toContain('Part backed by money in the books: 30.00 ETB.');
    const wrong = await inBrowserVerifier(tampered(({ figures }) => (figures.kept += 1)));
    expect(wrong.outcome).toBe('bad');
    expect(JSON.stringify(wrong.sections)).toContain('kept on time: 4. The server shows 5, which differs by 1.');
  });

  it.each([
    ['savings', /saved 10\.00 ETB with[^]*Saved, \S+: 20\.00 ETB\. The server agrees/],
    ['participation', /part taken, \S+: 3\. The server agrees/],
    ['reliability', /with a result, \S+: 3\. The server agrees/],
    ['balance', /60\.00 ETB \(opening 30\.00 ETB\)\. The server agrees[^]*2027-01-20/],
  ])(
    'gets a member’s %s explained by `jointly audit explain`, in agreement with the server',
    async (figure, expected) => {
      const { code, out, err } = await audit('explain', exported, lateMember, '--figure', figure);
      expect({ code, out, err }).toEqual({ code: 0, out: expect.stringMatching(expected), err: '' });
      expect(out).toContain('taken as given');
    },
  );

  it('sees no entry, title or document of the other years', () => {
    const { value } = JSON.parse(periodLine());
    const titles = ['Early salt', 'Late tea'];
    const papers = [...titles, 'Early salt invoice', 'Oil invoice', 'Rice invoice', 'Rent 777.77', 'Rent 555.55'];
    for (const secret of [...titles, ...papers.map(hashOfPaper)]) expect(exported).not.toContain(secret);
    // The salt's bills and their payments, the rents, and the tea's bills.
    expect(value).not.toMatch(/[:-](6685|13370|77777|11111|55555|8595|17190)\b(?!-)|13\.37|2026-03|2028-\d\d\b/);
    expect(JSON.parse(value).opening.balances).not.toHaveProperty('EXPENSE_RENT');
    expect(value).toContain('Flour');
  });
});

describe('`jointly audit verify` on the export of a single year', () => {
  const billsIn = ({ streams }: Shown['opening']) =>
    streams.flatMap(({ state }) => state.items?.$map ?? []).map(([, item]) => item);
  const moveToBank = ({ balances }: Shown['opening']) =>
    Object.assign(balances, { BANK: balances.BANK + 100, CASH: -100 });

  it.each<[string, (value: Shown) => unknown, string]>([
    ['a higher saving', ({ figures }) => (figures.saved += 100), 'showed 41.00 ETB for the period’s figure “saved”'],
    ['a participant less', ({ figures }) => (figures.participants -= 1), '“participants”, but the events give 2'],
    ['a balance that is left out', ({ figures }) => delete figures['balance EXPENSE_RENT'], 'the events give 40.00'],
    ['another opening balance', ({ opening }) => moveToBank(opening), '“balance of BANK”'],
    [
      'opening and closing balances that are both raised',
      ({ opening, figures }) => [(opening.balances.BANK += 100), (figures['balance BANK'] += 100)],
      'the opening balances don’t add up',
    ],
    [
      'an open bill that the year’s payment contradicts',
      ({ opening }) => billsIn(opening).forEach((bill) => (bill.open += bill.open === 3000 ? 1000 : 0)),
      'it contradicts the opening values',
    ],
    ['opening values that lack the running purchase', ({ opening }) => (opening.streams = []), 'it contradicts'],
    [
      'opening values of another period',
      ({ opening }) => (opening.start = '2027-06-01T00:00:00.000Z'),
      'another period',
    ],
  ])('fails on an export that was altered to contain %s', async (_what, change, says) => {
    expect(await audit('verify', tampered(change))).toMatchObject({ code: 2, out: expect.stringContaining(says) });
  });

  it('fails on a value that was edited by hand', async () => {
    const edited = exported.replace('\\"saved\\":4000', '\\"saved\\":4100');
    expect(await audit('verify', edited)).toMatchObject({ code: 2, out: expect.stringContaining('another hash') });
  });

  it('accepts an export without opening values, as earlier releases wrote it', async () => {
    const { code, out } = await audit('verify', exported.replace(`${periodLine()}\n`, ''));
    expect({ code, out }).toEqual({ code: 0, out: expect.stringContaining('No figures of the server were compared.') });
  });
});
