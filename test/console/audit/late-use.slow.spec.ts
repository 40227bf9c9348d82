import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { middleYear } from '../../support/scenes/three-years';
import { birr, evidence, found, giveRole, type Village } from '../../support/scenes/village';
import { hireRate, pressInService } from '../../support/scenes/workshop';

let server: SpawnedServer;
let village: Village;
let auditor: Client;
let withoutLateEntries: Client;
let press: string;
let secondPress: string;

async function enter(mutation: string, input: object, fields = '') {
  const answer = await village.by.coordinator.does(mutation, input, `${proposals} ${fields}`);
  const approver = village.by[mutation === 'declareHireBaseline' ? 'verifier' : 'cashier'];
  if (answer.proposals.length > 0) await approver.does('decide', verdict(answer));
  await caughtUp(server);
  return answer;
}

/** Each hour costs 50 and saves 40. */
async function use(assetId: string, day: string, hours: number, corrects?: string): Promise<string> {
  const times = { startsAt: `${day}T05:00:00Z`, endsAt: `${day}T0${5 + hours}:00:00Z` };
  const input = { assetId, enterpriseId: village.members[0]?.enterpriseId, corrects, ...times };
  return (await enter('recordPastUse', input, 'bookingId')).bookingId;
}

async function read(reader: Client, path: string): Promise<string> {
  const open = await signedIn(server, reader);
  return (await (await open(`/village/${path}`)).text()).replace(/^[^]*<main/, '');
}

function invite(name: string, coversLateEntries: boolean) {
  const scope = { purpose: '2027', ...middleYear, coversLateEntries };
  return giveRole(server, village, name, { role: 'AUDITOR', scope, end: '2028-04-01T00:00:00Z' });
}

async function trace(reader: Client, actionId: string) {
  const fields = 'parts { saved { amount } } totals { saving { amount } }';
  const { savingTrace } = await reader.ask(`{ savingTrace(actionId: "${actionId}") { ${fields} } }`);
  return [savingTrace.parts[0].saved.amount, savingTrace.totals[0].saving.amount];
}

beforeAll(async () => {
  server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  village = await found(server, 'village', 2);
  await moveClock(server, '2026-12-01T12:00:00Z');
  press = await pressInService(village);
  await moveClock(server, '2027-12-01T12:00:00Z');
  secondPress = await pressInService(village, { isInvoicedMonthly: true });
  for (const assetId of [press, secondPress])
    await enter('declareHireBaseline', { assetId, ...hireRate, quotedAt: '2027-12-01T08:00:00Z' });
  await moveClock(server, '2027-12-14T12:00:00Z');
  await use(press, '2027-12-14', 1);
  await moveClock(server, '2028-01-07T12:00:00Z');
  await use(press, '2028-01-05', 4);
  await use(press, '2027-12-29', 2, await use(press, '2028-01-04', 1));
  // Each of these uses gets an invoice for its own month.
  await use(secondPress, '2028-01-04', 2);
  await use(secondPress, '2027-12-28', 3);
  await moveClock(server, '2028-02-08T12:00:00Z');
  auditor = await invite('selam@donor', true);
  withoutLateEntries = await invite('abel@donor', false);
});
afterAll(() => server?.discard());

test('An invitation presets the latest closed year, or else the last one that has ended', async () => {
  const readForm = () => read(village.by.coordinator, 'audit/auditors/new');
  expect(await readForm()).toMatch(/value="2027-01-01".*value="2027-12-31"/);
  await enter('closeYear', { yearEndsAt: middleYear.start, cashCounted: birr(0) });
  expect(await readForm()).toMatch(/value="2026-01-01".*value="2026-12-31"/);
});

describe('A use of December that was entered in January', () => {
  beforeAll(() => enter('closeYear', { yearEndsAt: middleYear.end, cashCounted: birr(0) }));

  it('is in the traced saving if the permit covers late entries, unlike a use of January', async () => {
    expect(await trace(auditor, press)).toEqual(['120.00', '120.00']);
    expect(await trace(auditor, secondPress)).toEqual(['120.00', '120.00']);
    expect(await trace(withoutLateEntries, press)).toEqual(['40.00', '40.00']);
  });

  it('counts in the traced totals as in the signed statement', async () => {
    const total = (id: string) => `savingTrace(actionId: "${id}") { total { saved { amount } } }`;
    const { first, second } = await auditor.ask(`{ first: ${total(press)} second: ${total(secondPress)} }`);
    // Each press replaced 270 of hire. It lost 303.75 in its first December, and the first one 3,650 more in 2027.
    expect([first.total.saved.amount, second.total.saved.amount]).toEqual(['-3683.75', '-33.75']);
  });

  it('is on the machine’s page, which has the permit’s year and no calendar', async () => {
    const page = await read(auditor, `equipment/${press}`);
    expect(page).toMatch(/Late entries for your period are included.*2 uses.*1 January 2027 to 31 December 2027/);
    expect(page).not.toMatch(/Last 12 months|free times/i);
  });

  it('is said to be left out wherever it is', async () => {
    const notice = /Late entries [\w ]*are left out/;
    for (const path of [`equipment/${press}`, `audit/savings/${press}`])
      expect(await read(withoutLateEntries, path)).toMatch(notice);
    expect(await read(auditor, `audit/replay?of=${press}`)).toMatch(notice);
  });

  it('is found by its invoice', async () => {
    const count = async (reader: Client, text: string) =>
      (await reader.ask(`{ search(text: "${text}", first: 1) { totalCount } }`)).search.totalCount;
    // The bill on the account is found too, by its date in December.
    expect(await count(auditor, '150.00')).toBe(2);
    expect(await count(auditor, '200.00')).toBe(0);
    expect(await count(withoutLateEntries, '150.00')).toBe(1);
  });

  it('is in the signed savings, which `verify` prints in the paper’s words', async () => {
    const headers = { authorization: `Bearer ${await server.token('selam@donor')}`, 'jointly-association': 'village' };
    const file = join(server.directory, 'year.ndjson');
    writeFileSync(file, await (await fetch(`${server.url}/log-export`, { headers })).text());
    const { code, out } = await jointly(server.directory, ['audit', 'verify', file]);
    expect(out).toMatch(/: Filter press[^]*Members saved.* 240.00 +240.00[^]*together.*-3413.75/);
    expect(out).not.toMatch(/(asset_|[A-Z]{4}).* agrees$/m);
    expect(code).toBe(0);
  });
});

test('A late entry that builds on a hidden one is left out only of its own machine’s page, which says so', async () => {
  await enter('reopenYear', { yearEndsAt: middleYear.end, reason: 'A cost has the wrong date.' });
  const cost = { assetId: secondPress, category: 'ENERGY', variable: true, amount: birr(25), evidence };
  const { costId: hiddenId } = await enter('recordAssetCost', { ...cost, amount: birr(52) }, 'costId');
  const { costId } = await enter('recordAssetCost', { ...cost, corrects: hiddenId }, 'costId');
  await enter('recordAssetCost', { ...cost, corrects: costId, occurredAt: '2027-12-20T08:00:00Z' });
  expect(await read(auditor, `equipment/${press}`)).toMatch(/are included.*2 uses/);
  expect(await read(auditor, `equipment/${secondPress}`)).toMatch(/left out here.*See the savings with late entries/);
});
