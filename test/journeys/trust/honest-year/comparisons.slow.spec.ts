import { range } from 'es-toolkit';
import { download, flawsOf } from '../../../console/browser/browser';
import { signIn } from '../../../console/driver';
import { caughtUp } from '../../../support/harness/caught-up';
import { proposals, verdict, type Client } from '../../../support/harness/client';
import { SpawnedServer } from '../../../support/harness/spawned-server';
import { step } from '../../../support/harness/story';
import { flour } from '../../../support/scenes/flour';
import { birr, giveRole } from '../../../support/scenes/village';
import { hireRate, hourly } from '../../../support/scenes/workshop';
import { buySeed, playRound, receiveRound, usePress } from './joint-actions';
import { day, Officers, paper } from './officers';

let officers: Officers;
let assetId: string;

const newYear = '2026-12-31T21:00:00Z';

async function compare(reader: Client = officers.village.by.treasurer) {
  const { auditAccess } = await reader.ask(`{ auditAccess { reviewComparisons { markedCount
    members { member { name } got { amount } unbilled { amount } overdue { amount } isMarked }
    gaps { kind mark unbilled { amount } }
    officerPrices { kind isMarked member { name } advantage { amount } } baselines { kind isMarked saving { amount } } } } }`);
  return auditAccess?.reviewComparisons;
}

const gap = (kind: string, mark: string | null, amount: string) => ({ kind, mark, unbilled: { amount } });
const favour = (kind: string, amount: string) => ({
  kind,
  isMarked: true,
  member: { name: 'Presser 1' },
  advantage: { amount },
});

async function listTasks(id: string): Promise<string[]> {
  const { me } = await officers.village.by.treasurer.ask('{ me { toDo { command subject { id } } } }');
  const tasks: { command: string; subject?: { id: string } }[] = me.toDo;
  return tasks.filter(({ subject }) => subject?.id === id).map(({ command }) => command);
}

const byCoordinator = (mutation: string, input: object, selection = '') =>
  officers.do(mutation, input, officers.village.by.coordinator, selection);

const resize = (place: number, size: string) =>
  byCoordinator('reclassifyEnterprise', { ...officers.firm(place), clusterId: officers.village.clusterId, size });

function chargeDues(month: number, rates: object[]) {
  const period = { periodStartsAt: day(month, 1), periodEndsAt: day(month + 12, 1), dueAt: day(month + 3, 1) };
  return officers.do('proposeDues', { title: 'Dues', ...period, rates });
}

/** A member uses the press for four hours, and this is entered on the next day. */
async function use(place: number, month: number, date: number) {
  await officers.goTo(month, date + 1);
  const times = { startsAt: day(month, date), endsAt: day(month, date).replace('T08', 'T12') };
  return byCoordinator('recordPastUse', { assetId, ...officers.firm(place), ...times }, 'bookingId');
}

/** Both officers have micro firms, which pay a third of the usual dues. The last round arrives on 23 December. */
async function playHonestYear() {
  for (const place of range(3, 8)) await resize(place, 'SMALL');
  await chargeDues(1, [{ size: 'MICRO', amount: birr(400) }, { amount: birr(1_200) }]);
  assetId = await usePress(officers, { isInvoicedMonthly: true });
  await buySeed(officers);
  for (const month of range(1, 12)) {
    await playRound(officers, month);
    await use(month % 8, month + 1, 3);
  }
  return receiveRound(officers, 12, () => officers.goTo(12, 23));
}

function permit(name: string, coversLateEntries: boolean) {
  const scope = { purpose: 'Annual audit', start: '2025-12-31T21:00:00Z', end: newYear, coversLateEntries };
  return giveRole(officers.server, officers.village, name, { role: 'AUDITOR', scope, end: day(18, 1) });
}

beforeEach(async () => {
  officers = await Officers.on(await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' }), 8);
});
afterEach(() => officers.server.discard());

test('The comparisons mark nothing in an honest year of eight members, and mark each claim that is not raised', async () => {
  const { server, village } = officers;
  const { roundId, total } = await playHonestYear();
  await officers.goTo(12, 31);
  await step('marks the overdue bills of officers’ firms only, until they are paid', async () => {
    const { members, markedCount } = await compare();
    const findRow = (place: number) =>
      members.find(({ member }: { member: { name: string } }) => member.name === `Presser ${place}`);
    expect(markedCount).toBe(2);
    expect(findRow(7)).toMatchObject({ overdue: { amount: '1400.00' }, isMarked: false });
    for (const place of [0, 1]) {
      const { overdue, isMarked } = findRow(place);
      expect(isMarked).toBe(true);
      const firm = { kind: 'MEMBER', id: officers.firm(place).enterpriseId };
      await officers.pay(firm, Number(overdue.amount), day(12, 30), { evidence: paper(`Slip ${place}`) });
    }
  });
  const honestYear = await compare();

  await step('lists last week’s goods and this month’s use without a mark', async () => {
    expect(honestYear).toMatchObject({
      markedCount: 0,
      gaps: [gap('GOODS', null, '2032.00'), gap('USE', null, '200.00')],
    });
    expect(honestYear.members).toHaveLength(8);
    expect(honestYear.officerPrices).toContainEqual({ ...favour('DUES', '800.00'), isMarked: false });
  });

  await step('marks a round whose supplier is paid and whose members are not billed, and keeps the task', async () => {
    await officers.goTo(13, 8);
    await officers.pay({ kind: 'SUPPLIER', id: village.supplierId }, -total, day(13, 7), { evidence: paper('Slip') });
    expect((await compare()).gaps).toEqual([gap('GOODS', 'NOT_BILLED', '2032.00')]);
    expect(await listTasks(roundId)).toContain('billRound');
    await officers.do('billRound', { roundId });
    expect((await compare()).gaps).toEqual([]);
  });

  await step(
    'marks a rate of 0 for a size that only the treasurer’s firm has, and a move to a cheaper size',
    async () => {
      await resize(1, 'MEDIUM');
      for (const size of ['SMALL', 'MICRO']) await resize(0, size);
      await chargeDues(13, [
        { size: 'MEDIUM', amount: birr(0) },
        { size: 'MICRO', amount: birr(300) },
        { amount: birr(900) },
      ]);
      const { gaps, officerPrices } = await compare();
      expect([gaps, officerPrices[0]]).toEqual([[gap('DUES', 'NOT_BILLED', '900.00')], favour('DUES', '900.00')]);
      expect(officerPrices[1]).toEqual({ ...favour('DUES', '600.00'), member: { name: 'Presser 0' } });
    },
  );

  await step('marks a hire price of 40 times the tariff, a withdrawn use, and a tariff for one officer', async () => {
    const verifier = await giveRole(server, village, 'verifier', { role: 'VERIFIER' });
    const baseline = { assetId, ...hireRate, rate: birr(2_000), quotedAt: day(13, 7) };
    await verifier.does(
      'decide',
      verdict(await village.by.coordinator.does('declareHireBaseline', baseline, proposals)),
    );
    const { bookingId } = await use(3, 13, 11);
    expect((await compare()).baselines[0]).toEqual({ kind: 'USE', isMarked: true, saving: { amount: '7800.00' } });
    await byCoordinator('withdrawUse', { bookingId, reason: 'Never happened.' });
    expect((await compare()).gaps).toContainEqual(gap('USE', 'WITHDRAWN', '200.00'));
    await byCoordinator('setTariff', { assetId, ...hourly, member: birr(20) });
    await use(1, 13, 13);
    expect((await compare()).officerPrices).toContainEqual(favour('USE', '120.00'));
  });

  await step('marks better prices and high baselines in recorded purchases and sales', async () => {
    const cashier = await giveRole(server, village, 'cashier', { role: 'TREASURER' });
    for (const [kind, own] of Object.entries({ PURCHASE: 50, SALE: 170 })) {
      const rows = [1, 2, 3].map((place) => ({
        ...officers.firm(place),
        quantity: '100',
        amount: birr(place === 1 ? own : 100),
      }));
      const dates = { happenedAt: day(13, 10), comparedAt: day(13, 9) };
      const record = flour(village, { kind, rows, ...dates, amount: null, costs: null });
      await cashier.does('decide', verdict(await village.by.coordinator.does('recordJointAction', record, proposals)));
      await caughtUp(server);
    }
    const { officerPrices, baselines } = await compare();
    expect(officerPrices).toEqual(expect.arrayContaining([favour('GOODS', '50.00'), favour('SALE', '70.00')]));
    expect(baselines).toContainEqual({ kind: 'GOODS', isMarked: true, saving: { amount: '60.00' } });
  });

  await step(
    'gives an auditor only the permit’s year, with or without its late entries, and a member nothing',
    async () => {
      const { officerPrices, baselines } = honestYear;
      const atYearsEnd = { markedCount: 0, gaps: [gap('GOODS', null, '2032.00')], officerPrices, baselines };
      expect(await compare(await permit('early@audit', false))).toMatchObject(atYearsEnd);
      const withLateEntries = await compare(await permit('late@audit', true));
      expect(withLateEntries.markedCount).toBe(0);
      expect(withLateEntries.gaps).toEqual([]);
      expect(await compare(village.members[2]!.by)).toBeUndefined();
    },
  );

  await step('shows the marks on the page, in the report and in the downloads', async () => {
    const [page] = await signIn(server, village, [village.by.treasurer]);
    const open = (path: string) => page.goto(`${server.url}/village/audit/${path}`);
    for (const path of ['report', 'review']) {
      await open(path);
      expect(await page.getByRole('main').innerText()).toMatch(
        /Missing bills.*Presser 1.*No bill.*Better price.*Unusually large saving/s,
      );
    }
    expect(await flawsOf(page)).toEqual([]);
    const files: string[] = [];
    for (const table of ['members', 'gaps', 'officerPrices', 'baselines']) {
      await page.locator(`#${table} summary`).first().click();
      files.push((await download(page, 'CSV', page.locator(`#${table}`))).text);
    }
    expect(files.join()).toMatch(/Presser 7.*900\.00,No bill,Presser 1.*900\.00,Better price.*Unusually large/s);
  });
});

test('The goods of a purchase stay the treasurer’s task while the supplier has invoiced only freight', async () => {
  const id = await buySeed(officers, [{ kind: 'FREIGHT', amount: birr(400) }]);
  await officers.pay({ kind: 'SUPPLIER', id }, -400, day(1, 4), { evidence: paper('Slip') });
  const { me } = await officers.village.by.treasurer.ask('{ me { toDo { command } } }');
  expect(me.toDo).toContainEqual({ command: 'recordInvoice' });
  await officers.goTo(3, 1);
  expect((await compare()).gaps).toEqual([gap('GOODS', 'BILLED_IN_PART', '47600.00')]);
});
