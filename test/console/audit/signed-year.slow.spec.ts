import { hash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exportLine, hideEntry, readExport } from '@jointly/audit';
import { translatorFor } from '@jointly/languages';
import { check } from '../../../apps/verifier/src/check';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { hashOfPaper, middleYear, villageOfThreeYears } from '../../support/scenes/three-years';
import { birr, giveRole, type Village } from '../../support/scenes/village';
import { personOf } from '../../support/scenes/workshop';
import { flawsOf } from '../browser/browser';
import { signIn, type Page } from '../driver';

let server: SpawnedServer;
let village: Village;
let auditor: Client;
let page: Page;
let pageWithoutOption: Page;
let coordinatorPage: Page;
let exported: string;

async function read(reader: Page, path: string): Promise<string> {
  await reader.goto(`${server.url}/village/audit/${path}`);
  return (await reader.getByRole('main').innerText()).replace(/\s+/g, ' ');
}

async function enter(mutation: string, input: object): Promise<void> {
  const { treasurer, cashier } = village.by;
  await cashier.does('decide', verdict(await treasurer.does(mutation, input, proposals)));
  await caughtUp(server);
}

function payFee(amount: string, paidAt = '2027-12-30T08:00:00Z') {
  const evidence = { uri: 'file:paper.pdf', sha256: hashOfPaper(amount) };
  const fee = { account: 'expense:bank_fees', through: 'BANK', reason: 'Fee', reference: amount };
  return enter('enterIncomeOrExpense', { ...fee, paidAt, amount: birr(amount), evidence });
}

const close = (yearEndsAt: string) => enter('closeYear', { yearEndsAt, cashCounted: birr(0) });

const invite = (name: string, scope: object) =>
  giveRole(server, village, name, {
    role: 'AUDITOR',
    scope: { purpose: '2027', ...scope },
    end: '2028-03-01T00:00:00Z',
  });

async function download(name: string): Promise<string> {
  const headers = { authorization: `Bearer ${await server.token(name)}`, 'jointly-association': 'village' };
  return (await fetch(`${server.url}/log-export`, { headers })).text();
}

async function audit(command: string, contents: string, ...args: string[]) {
  const file = join(server.directory, 'year.ndjson');
  writeFileSync(file, contents);
  const { code, out, err } = await jointly(server.directory, ['audit', command, file, ...args]);
  return { code, out: (out + err).replace(/ +/g, ' ') };
}

const findLine = (pattern: RegExp) => exported.split('\n').find((line) => pattern.test(line))!;

beforeAll(async () => {
  server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  village = await villageOfThreeYears(server);
  auditor = await invite('selam@donor', { ...middleYear, coversLateEntries: true });
  const withoutOption = await invite('abel@donor', middleYear);
  [page, pageWithoutOption, coordinatorPage] = await signIn(server, village, [
    auditor,
    withoutOption,
    village.by.coordinator,
  ]);
  await payFee('12.34');
  await payFee('43.21', middleYear.end);
});
afterAll(() => server?.discard());

describe('An auditor whose permit covers a year and its late entries', () => {
  it('gets that option unless the coordinator unticks it', async () => {
    await read(coordinatorPage, 'auditors/new');
    expect(await coordinatorPage.getByLabel(/Include late entries/).isChecked()).toBe(true);
    expect(await read(coordinatorPage, 'auditors')).toContain('with late entries');
  });

  it('is told before the closing that no figures are signed', async () => {
    expect(await read(page, 'recompute')).toContain('These are not the figures of a signed statement');
    expect(await audit('verify', await download('selam@donor'))).toEqual({
      code: 0,
      out: expect.stringContaining('No closed statement was recomputed'),
    });
  });
});

describe('That auditor, once the year is closed,', () => {
  beforeAll(async () => {
    for (const yearEndsAt of [middleYear.start, middleYear.end]) await close(yearEndsAt);
    await payFee('7.89');
    exported = await download('selam@donor');
  });

  it('sees the signed statement beside its recomputation, without what came after the closing', async () => {
    const shown = await read(page, 'recompute');
    expect(shown).toMatch(/Statement for 2027, no. 1.*Every line of the signed statement follows/);
    expect(shown).toMatch(/12\.34 12\.34.*537\.52 \S*537\.52 \S*685\.18 \S*685\.18.*60\.00 60\.00/);
    expect(shown).not.toMatch(/Statement for 2026|777\.77/);
    expect(await flawsOf(page)).toEqual([]);
  });

  it('gets the same from `verify`, for a download and for the operator’s export', async () => {
    const file = join(server.directory, 'operator.ndjson');
    const permit = ['--permit', await personOf(auditor)];
    await jointly(server.directory, ['audit', 'export', 'village', ...permit, '--to', file]);
    for (const contents of [exported, readFileSync(file, 'utf8')]) {
      const { code, out } = await audit('verify', contents, ...permit);
      expect(out).toContain('Statement no. 1 for 2027-01-01 to 2027-12-31');
      expect(out).toContain('Expenses, Bank fees 0.00 12.34 12.34 0.00 0.00 agrees');
      expect(out).toContain('Saved by acting together 0.00 60.00 60.00 0.00 0.00 agrees');
      expect(out).not.toMatch(/525\.18|Wrong/);
      expect(code).toBe(0);
    }
  });

  it('gets the same from the verifier in the browser', async () => {
    const files = { log: new File([exported], 'year.ndjson'), kept: [], typed: '', papers: [] };
    const report = JSON.stringify((await check(files, translatorFor('en'), () => {})).sections);
    expect(report).toMatch(/Every line.*signed 12.34 ETB, recomputed 12.34 ETB/);
  });

  it('gets the late entries with their papers, and nothing else of the next year', async () => {
    for (const paper of ['12.34', 'Rice invoice']) expect(exported).toContain(hashOfPaper(paper));
    for (const paper of ['43.21', '7.89', 'Rent 555.55', 'Late tea'])
      expect(exported).not.toContain(hashOfPaper(paper));
    expect(exported).not.toMatch(/":-?(4321|55555|8595|17190)\b|Late tea/);
    const history = await read(page, 'history');
    expect(history).toContain('12.34');
    expect(history).not.toMatch(/43\.21|7\.89|555\.55|Late tea/);
    expect(await read(pageWithoutOption, 'history')).not.toContain('12.34');
  });

  it('gets a member’s saving explained with the late invoice', async () => {
    const { out } = await audit('explain', exported, village.members[0]!.enterpriseId);
    expect(out).toContain('Saved in all: 30.00 ETB');
  });

  it('is told of a difference if the export hides a late entry', async () => {
    const line = findLine(/"ItemPosted".*"minor":1234\b/);
    const { entry } = (await readExport([line]).next()).value;
    const log = { logId: JSON.parse(line).source.split('/')[1], epoch: 0 };
    const { code, out } = await audit(
      'verify',
      exported.replace(line, exportLine(log, { is: 'event', entry: hideEntry(entry) })),
    );
    expect(out).toMatch(/Bank fees 0.00 12.34 0.00 0.00 0.00 DIFFERS[^]*it is a late entry that the permit covers/);
    expect(code).toBe(2);
  });

  it.each([
    ['"minor":1234', '"minor":1200', 'differs from the events'],
    ['"resultsVersion":', '"resultsVersion":-', 'does not show the closing'],
  ])('is told if the server changes %s in its statement', async (right, wrong, says) => {
    const line = findLine(/"id":"statements\/1"/);
    const value = JSON.parse(line).value.replace(right, wrong);
    const forged = JSON.stringify({ ...JSON.parse(line), value, data: hash('sha256', value, 'base64url') });
    expect(await audit('verify', exported.replace(line, forged))).toEqual({
      code: 2,
      out: expect.stringContaining(says),
    });
  });

  it('gets both statements of a year that was reopened and closed again', async () => {
    await enter('reopenYear', { yearEndsAt: middleYear.end, reason: 'A fee is missing.' });
    await close(middleYear.end);
    expect(await read(page, 'recompute')).toMatch(/no. 2.*Every line.*20\.23 20\.23/);
    expect(await read(page, 'recompute?statement=2026-12-31.1')).toMatch(/no longer applies.*12\.34 12\.34/);
    const { code, out } = await audit('verify', await download('selam@donor'));
    expect(out).toMatch(/no. 1[^]*reopened[^]*0.00 12.34 12.34[^]*no. 2[^]*0.00 20.23 20.23/);
    expect(code).toBe(0);
  });
});

describe('An auditor with another permit', () => {
  it('is told what to ask for if it leaves out late entries', async () => {
    const shown = await read(pageWithoutOption, 'recompute');
    expect(shown).toMatch(/can’t be recomputed with your permit.*ask a coordinator/);
    expect(shown).not.toMatch(/agree/i);
    expect(await audit('verify', await download('abel@donor'))).toEqual({
      code: 0,
      out: expect.stringContaining('No closed statement was recomputed'),
    });
  });

  it('gets the statement if it has the days of UTC, but no entry of the new year’s first hours', async () => {
    await invite('utc@donor', { start: '2027-01-01T00:00:00Z', end: '2028-01-01T00:00:00Z', coversLateEntries: true });
    const contents = await download('utc@donor');
    expect(contents).not.toContain(hashOfPaper('43.21'));
    expect(await audit('verify', contents)).toEqual({ code: 0, out: expect.stringContaining('0.00 20.23 20.23') });
  });

  it('gets the year before recomputed too if it has no limits', async () => {
    await invite('all@donor', {});
    expect(await audit('verify', await download('all@donor'))).toEqual({
      code: 0,
      out: expect.stringContaining('Rent and utilities 40.00 40.00 888.88 888.88 agrees'),
    });
  });
});

describe('A write-off in January of a bill for December’s goods', () => {
  beforeAll(async () => {
    await enter('reopenYear', { yearEndsAt: middleYear.end, reason: 'A bill is lost.' });
    const { myObligations } = await village.members[0]!.by.ask('{ myObligations { id } }');
    for (const { id: itemId } of myObligations)
      await enter('writeOff', { itemId, reason: 'It has closed.', beforeDue: true });
    await close(middleYear.end);
  });

  it('is in the year’s review, unlike that of January’s goods', async () => {
    const review = await read(page, 'review');
    for (const amount of ['12.34', '70.00']) expect(review).toContain(amount);
    expect(review).not.toMatch(/43\.21|555\.55|85\.95/);
    expect(await read(pageWithoutOption, 'review')).toContain('or credited Expense 3 60.23 60.23 Money out');
  });

  it('lowers the recomputed and the explained saving', async () => {
    const contents = await download('selam@donor');
    expect(await audit('verify', contents)).toEqual({
      code: 0,
      out: expect.stringContaining('Members saved 0.00 50.00 50.00'),
    });
    const { out } = await audit('explain', contents, village.members[0]!.enterpriseId);
    expect(out).toMatch(/saved 0.00 ETB with[^]*Saved in all: 20.00 ETB/);
  });
});

describe('A short year that ends in January', () => {
  it('is recomputed with its late entries', async () => {
    const end = '2028-01-31T21:00:00.000Z';
    await village.by.coordinator.doesApproved('changeRules', { financialYearStartMonth: 2 });
    await moveClock(server, '2028-02-08T08:00:00.000Z');
    await payFee('1.00', '2028-01-31T20:00:00Z');
    await payFee('2.00', end);
    await payFee('4.00', '2027-12-30T08:00:00Z');
    await close(end);
    await invite('short@donor', { start: middleYear.end, end, coversLateEntries: true });
    const { code, out } = await audit('verify', await download('short@donor'));
    expect(out).toMatch(/2028-01-01 to 2028-01-31[^]*Bank fees 0.00 48.21 48.21/);
    expect(code).toBe(0);
  });
});
