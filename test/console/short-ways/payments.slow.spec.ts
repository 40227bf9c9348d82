import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict, type Client } from '../../support/harness/client';
import { moveClock } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { flour, recordRows } from '../../support/scenes/flour';
import { birr, evidence, found, type Village } from '../../support/scenes/village';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { Effort } from '../browser/effort';
import { confirmColumns, paper, signIn, type Page } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { approvePayments, tickPayments } from './payments';

let server: SpawnedServer;
let village: Village;
let villageCount = 0;

beforeAll(async () => void (server = await SpawnedServer.here()));
afterAll(() => server.discard());

async function appointOfficer(officer: Client, index: number): Promise<void> {
  const { by, members } = village;
  const personId = (await officer.ask('{ me { person { id } } }')).me.person.id;
  const mandate = { enterpriseId: members[index]!.enterpriseId, personId, scopes: ['COMMIT'], evidence };
  await by.treasurer.does('decide', verdict(await by.coordinator.does('appointDelegate', mandate, proposals)));
}

/** Six members owe 85.00 each, and the supplier is owed 510.00. */
async function billMembers({ areOfficersMembers = false, memberCount = 6 } = {}) {
  village = await found(server, `village${villageCount++}`, memberCount, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const billed = flour(village, { settlement: 'BILLED', rows: recordRows(village, ...members.map(() => 1)) });
  const entered = await by.coordinator.does('recordJointAction', billed, `recordId ${proposals}`);
  await by.treasurer.does('decide', verdict(entered));
  const [treasurer, coordinator, delegate] = await signIn(server, village, [
    by.treasurer,
    by.coordinator,
    members[2]!.by,
  ]);
  if (areOfficersMembers)
    for (const [index, officer] of [by.treasurer, by.coordinator].entries()) await appointOfficer(officer, index);
  const correction = { ...billed, corrects: entered['recordId'] };
  return { treasurer, coordinator, delegate, correction, actionPath: `recorded/${entered['recordId']}` };
}

async function open(page: Page, path: string): Promise<Page> {
  await caughtUp(server);
  await page.goto(`${server.url}/${village.association}/${path}`);
  return page;
}

async function countItems(filter: string): Promise<number> {
  await caughtUp(server);
  const { accountItems } = await village.by.treasurer.ask(`{ accountItems(first: 100, ${filter}) { nodes { id } } }`);
  return accountItems.nodes.length;
}

const read = (page: Page) => page.getByRole('main').innerText();
const sendTicked = (page: Page) => page.getByRole('button', { name: 'Send for approval' }).click();

const enterCash = (by: Client, index: number, amount: number) => {
  const party = { kind: 'MEMBER', id: village.members[index]!.enterpriseId };
  const payment = { party, direction: 'IN', amount: birr(amount), reference: 'Cash', paidAt: '2026-01-02T00:00:00Z' };
  return by.does('enterPayments', { payments: [payment], evidence }, proposals);
};

describeInBrowser('Six cash payments', () => {
  it.each([
    ['officers without firms', false, { paper }, { forms: 2, handOvers: 1 }],
    ['two officers who are members', true, { paper }, { forms: 2, handOvers: 1 }],
    ['two officers who are members, and no cash sheet', true, {}, { forms: 3, handOvers: 2 }],
  ])('with %s', async (_, areOfficersMembers, sheet, target) => {
    const pages = await billMembers({ areOfficersMembers });
    const effort = new Effort();
    const openPhone = async (person: 'treasurer' | 'coordinator' | 'delegate', path: string) =>
      open(await effort.watch(person, await openPhoneLike(pages[person] as HttpPage)), path);
    const treasurer = await openPhone('treasurer', 'money/receive');
    await tickPayments(treasurer, { ...sheet, isCash: true });
    expect(await read(treasurer)).toContain('Ask Almaz.');
    expect((await read(treasurer)).includes('For the other rows, ask Delegate of')).toBe(target.forms > 2);
    await approvePayments(await openPhone('coordinator', pages.actionPath));
    if (target.forms > 2) await approvePayments(await openPhone('delegate', 'tasks'));
    expect(await countItems('open: true, inFavourOf: ASSOCIATION')).toBe(0);
    expect(effort.count()).toEqual(target);
  });

  it.each([true, false])('keep what was typed before "Select all" (script: %s)', async (javaScriptEnabled) => {
    const { treasurer, coordinator } = await billMembers();
    const phone = await open(await openPhoneLike(treasurer as HttpPage, { javaScriptEnabled }), 'money/received');
    await phone.getByLabel(/^Amount.*Presser 2/).fill('40');
    await phone.getByLabel('Money received into').selectOption('CASH');
    await phone.getByLabel('Bank statement or cash sheet').setInputFiles(paper);
    await phone.getByLabel('Select all').check();
    expect(await phone.getByRole('checkbox', { name: 'Presser 1' }).isChecked()).toBe(javaScriptEnabled);
    await sendTicked(phone);
    await phone.locator('#done').waitFor();
    const approval = await read(await open(coordinator, 'money/confirm'));
    expect(approval).toMatch(/All paid on[^]*465\.00[^]*in cash/);
    expect(approval.match(/Recorded by/g)).toHaveLength(1);
    expect(await coordinator.locator('a[href*="evidence"]').count()).toBe(1);
  });
});

test('The form to tick payments offers nothing twice, and asks about a payment above its bill', async () => {
  const { treasurer } = await billMembers();
  await sendTicked(await open(treasurer, 'money/received'));
  expect(await treasurer.getByRole('alert').innerText()).toMatch(/tick/i);
  await treasurer.getByLabel('Select all').check();
  expect(await flawsOf(treasurer)).toEqual([]);
  await enterCash(village.by.coordinator, 0, 85);
  await enterCash(village.by.coordinator, 1, 30);
  await caughtUp(server);
  await treasurer.getByLabel(/^Amount.*Presser 2/).fill('90');
  await sendTicked(treasurer);
  expect(await read(treasurer)).toMatch(/figures have changed[^]*1 item is left out/);
  expect(await treasurer.getByRole('checkbox', { name: 'Presser 1' }).isChecked()).toBe(false);
  await sendTicked(treasurer);
  expect(await read(treasurer)).toMatch(/5\.00\sETB more than Presser 2 owes/);
  await treasurer.getByLabel('Yes, this amount is right').check();
  await sendTicked(treasurer);
  expect(await countItems('status: ENTERED')).toBe(6);
  await open(treasurer, 'money/received');
  expect(await treasurer.getByLabel(/^Amount/).inputValue()).toMatch(/^55/);
});

test('More than fifty payments take two forms, and members can’t open their paper', async () => {
  const { treasurer, coordinator, actionPath } = await billMembers({ memberCount: 52 });
  await tickPayments(await open(treasurer, actionPath), { paper, isCash: true });
  expect(await read(treasurer)).toContain('The payments are waiting for Almaz');
  const { enterpriseId, by: member } = village.members[2]!;
  const query = `{ accountItems(first: 1, partyId: "${enterpriseId}", status: ENTERED) { nodes { evidence { path } } } }`;
  const getsSheet = async (reader: Client) => Boolean((await reader.ask(query)).accountItems.nodes[0].evidence?.path);
  expect([await getsSheet(village.by.coordinator), await getsSheet(member)]).toEqual([true, false]);
  await approvePayments(await open(coordinator, actionPath));
  expect(await countItems('open: true')).toBe(0);
});

test('A bank statement with a payout to the treasurer’s firm is imported whole, and two others approve that row', async () => {
  const { treasurer, coordinator, delegate } = await billMembers({ areOfficersMembers: true });
  await village.by.coordinator.does('decide', verdict(await enterCash(village.by.treasurer, 0, 125)));
  await open(treasurer, 'money/bank');
  const buffer = Buffer.from('Date,Text,Amount\n2026-01-05,PRESSER 0,-40.00\n2026-01-05,PRESSER 3,85.00');
  await treasurer.getByLabel(/^Choose a bank statement/).setInputFiles({ name: 'a.csv', mimeType: 'text/csv', buffer });
  await treasurer.getByRole('button', { name: 'Preview' }).click();
  await confirmColumns(treasurer);
  await treasurer.getByRole('radio', { name: /Presser 0/ }).check();
  await treasurer.getByRole('button', { name: /^Enter/ }).click();
  expect(await countItems('status: ENTERED')).toBe(2);
  await approvePayments(await open(coordinator, 'tasks'));
  expect(await read(coordinator)).toContain('One more approval is needed. Ask Delegate of Presser');
  for (const officer of [treasurer, coordinator])
    expect(await read(await open(officer, 'money/confirm'))).toContain('No payments to approve');
  await open(delegate, 'money/confirm');
  expect(await read(delegate)).not.toContain('Presser 3');
  expect(await delegate.locator('a[href*="evidence"]').count()).toBe(0);
  await approvePayments(await open(delegate, 'tasks'));
  expect(await countItems('status: POSTED, kinds: [PAYMENT_OUT]')).toBe(1);
  expect((await jointly(server.directory, ['audit', 'verify', server.directory])).out).toContain('No fault was found');
});

test('The refunds after a correction are ticked on the form of their joint action', async () => {
  const { treasurer, coordinator, actionPath, correction } = await billMembers();
  async function payAll() {
    await tickPayments(await open(treasurer, actionPath), { isCash: true });
    await approvePayments(await open(coordinator, actionPath));
  }
  await payAll();
  await village.by.coordinator.doesApproved('recordJointAction', { ...correction, amount: birr(450) });
  expect(await countItems('open: true, inFavourOf: PARTY')).toBe(6);
  await payAll();
  expect(await countItems('open: true')).toBe(0);
});

test('Cash that comes in covers the cash that the same form pays out', async () => {
  const { treasurer, coordinator, actionPath } = await billMembers();
  await tickPayments(await open(treasurer, actionPath), { isCash: true });
  await approvePayments(await open(coordinator, actionPath));
  expect(await countItems('open: true')).toBe(0);
});

test('The forms for a member’s overdue bill ask for the day of its payment', async () => {
  await billMembers({ memberCount: 3 });
  await moveClock(server, '2026-03-02T08:00:00Z');
  const [treasurer] = await signIn(server, village, [village.by.treasurer]);
  const readDay = () =>
    treasurer
      .getByLabel(/^Paid on/)
      .first()
      .inputValue();
  await open(treasurer, 'money/paid');
  expect(await readDay()).toBe('2026-03-02');
  await open(treasurer, 'money/cash');
  expect(await readDay()).toBe('');
  await open(treasurer, 'money/receive');
  await treasurer.getByRole('row').getByRole('link', { name: 'Record payment' }).first().click();
  expect(await readDay()).toBe('');

  await open(treasurer, 'money/received?ticked=all');
  await treasurer.getByLabel('Paid on, Presser 0').fill('2026-02-27');
  await sendTicked(treasurer);
  expect(await read(treasurer)).toContain('The day is missing for Presser 1.');
  await treasurer.getByLabel('Day of payment for ticked rows').fill('2025-02-28');
  await sendTicked(treasurer);
  expect(await read(treasurer)).toContain('Check the year');
  await treasurer.getByLabel('Day of payment for ticked rows').fill('2026-02-28');
  await sendTicked(treasurer);
  expect(await countItems('status: ENTERED')).toBe(3);
});
