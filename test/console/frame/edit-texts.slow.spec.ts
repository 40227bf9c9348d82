import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { cheeseDelivered } from '../../support/scenes/cheese';
import { openCocoa } from '../../support/scenes/cocoa';
import { foundCompany } from '../../support/scenes/company';
import { agreed } from '../../support/scenes/mill';
import { statutes } from '../../support/scenes/statutes';
import { birr, evidence, found, type Village } from '../../support/scenes/village';
import { pressInService, testingRun } from '../../support/scenes/workshop';
import { choose, menuEntries, send, signIn, type Page } from '../driver';

const readMain = async (page: Page) => (await page.locator('main').innerText()).replaceAll(/\s+/g, ' ');
const editEntryAt = (path: string) => (path.startsWith('rounds/') ? 'Edit title and code' : 'Edit title and texts');

async function start() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4);
  const signInBoth = () => signIn(server, village, [village.by.coordinator, village.members[0]!.by]);
  const open = async (page: Page, path: string) => {
    await caughtUp(server);
    await page.goto(`${server.url}/village/${path}`);
  };
  const edit = async (page: Page, path: string, fields: Record<string, string>) => {
    await open(page, path);
    await choose(page, editEntryAt(path));
    await send(page, 'Save', fields);
  };
  return { server, village, signInBoth, open, edit };
}

/** The addresses of the pages of one thing of each kind but purchases. */
async function openEachKind(village: Village): Promise<string[]> {
  const { clusterId } = village;
  const create = async (mutation: string, input: object, id: string): Promise<string> =>
    (await village.by.coordinator.does(mutation, input, id))[id];
  const { agreementId } = await agreed(village);
  const round = { agreementId, number: 1, clusterId, closesAt: '2026-01-20T00:00:00Z' };
  const campaign = { clusterId, title: 'Fair', purpose: 'To find buyers.', salesRule: 'Ordered at the fair.' };
  const mark = { title: 'Pure', requirements: 'Cold pressed.', years: 2, evidence };
  const company = { title: 'REOP', clusterId, rules: statutes(), registrationDueAt: '2027-01-01T00:00:00Z' };
  const consortiumId = await create('proposeConsortium', company, 'consortiumId');
  await foundCompany(village, consortiumId);
  const times = { startsAt: '2026-02-02T08:00:00Z', endsAt: '2026-02-02T10:00:00Z' };
  const meeting = { consortiumId, title: 'Meeting', ...times, agenda: [{ subject: 'RESOLUTION', text: 'Paint?' }] };
  return [
    `rounds/${await create('openOrderRound', round, 'roundId')}`,
    `sales/${await openCocoa(village)}`,
    `equipment/${await pressInService(village)}`,
    `campaigns/${await create('openCampaign', campaign, 'campaignId')}`,
    `marks/${await create('setUpQualityMark', mark, 'markId')}`,
    `consortia/${consortiumId}`,
    `meetings/${await create('callMeeting', meeting, 'meetingId')}`,
    `members/${await create('formNetwork', { name: 'North' }, 'networkId')}`,
  ];
}

test('A coordinator edits the title of each kind of joint action on its page', async () => {
  const { village, signInBoth, open, edit } = await start();
  const paths = await openEachKind(village);
  const [coordinator, member] = await signInBoth();
  for (const path of paths) {
    const title = `New name of ${path.split('/')[0]}`;
    await edit(coordinator, path, { 'Name or title': title });
    expect([new URL(coordinator.url()).pathname, await coordinator.locator('h1').innerText()]).toEqual([
      `/village/${path}`,
      title,
    ]);
    await open(member, path);
    expect([path, ...(await menuEntries(member))]).not.toContain(editEntryAt(path));
  }
  const assetId = paths[2]!.split('/')[1]!;
  await village.by.coordinator.does('scheduleRun', testingRun(assetId));
  await open(coordinator, `equipment/${assetId}/runs`);
  await choose(coordinator, 'Edit');
  await send(coordinator, 'Save', { 'Name or title': 'Testing sesame' });
  expect(await readMain(coordinator)).toContain('Testing sesame');
  await edit(coordinator, paths[3]!, { Goal: 'To find hotels.' });
  expect(await readMain(coordinator)).toContain('To find hotels.');
  await edit(coordinator, `clusters/${village.clusterId}`, {
    'Name or title': 'Millers',
    Trade: 'Sesame',
    Area: 'The valley',
  });
  await open(coordinator, 'people/clusters');
  expect(await readMain(coordinator)).toMatch(/Millers.*Sesame.*The valley/);
}, 240_000);

test('An edit to a meeting’s question applies at once, but needs a second person’s approval during the notice period', async () => {
  const { server, village, signInBoth, open } = await start();
  const path = (await openEachKind(village)).find((actionPath) => actionPath.startsWith('meetings/')) ?? '';
  const [coordinator, member] = await signInBoth();
  const editQuestion = async (page: Page, words: string) => {
    await open(page, path);
    await choose(page, 'Edit');
    await send(page, 'Save', { Question: words });
  };
  await editQuestion(coordinator, 'Paint the hal?');
  await open(member, path);
  await member.locator('summary').filter({ hasText: 'Edited on' }).click();
  expect(await readMain(member)).toContain('Question: from “Paint?” to “Paint the hal?”');
  expect(await menuEntries(member)).not.toContain('Edit');

  await moveClock(server, '2026-02-01T08:00:00Z');
  const [late, treasurer] = await signIn(server, village, [village.by.coordinator, village.by.treasurer]);
  await editQuestion(late, 'Paint the hall?');
  expect(await late.getByRole('heading', { name: 'Paint the hal?' }).count()).toBe(1);
  await late.locator('a[href*="/consortia/"]').first().click();
  await treasurer.goto(late.url());
  expect(await readMain(treasurer)).toMatch(/Paint the hal\?.*Paint the hall\?/);
  await send(treasurer, 'Approve');
  await open(treasurer, path);
  expect(await treasurer.getByRole('heading', { name: 'Paint the hall?' }).count()).toBe(1);
}, 240_000);

test('Edited texts appear on later invoices, and issued invoices keep the old ones', async () => {
  const { server, village, signInBoth, open, edit } = await start();
  const { by, supplierId } = village;
  const purchaseId = await cheeseDelivered(server, village);
  const path = `purchases/${purchaseId}`;
  const [coordinator, member] = await signInBoth();

  await step('shows members the old and the new words, and so does the history', async () => {
    await edit(coordinator, path, { 'Name or title': 'Cheese for Eastr', 'Name of the goods': 'Goat chese' });
    await open(member, path);
    await member.locator('summary').filter({ hasText: 'Edited on' }).click();
    expect(await readMain(member)).toContain('Name of the goods: from “Cheese” to “Goat chese”');
    const { history } = await by.coordinator.ask(`{ history(id: "${purchaseId}", last: 2) { nodes { says } } }`);
    expect(history.nodes.map(({ says }: { says: string }) => says)).toEqual([
      expect.stringContaining('the title “Oilseed for spring”. It now reads “Cheese for Eastr”'),
      expect.stringContaining('Before: “Cheese”. Now: “Goat chese”'),
    ]);
  });

  await step('keeps an issued invoice, and puts the new words on the one that replaces it', async () => {
    const invoice = {
      number: 'D-1',
      invoicedAt: '2026-02-11T08:00:00Z',
      lines: [{ kind: 'GOODS', amount: birr(200) }],
    };
    await by.treasurer.does('recordInvoice', { purchaseId, supplierId, ...invoice, evidence });
    await edit(coordinator, path, { 'Name or title': 'Cheese for Easter', 'Name of the goods': 'Goat cheese' });
    const list = '{ memberInvoices(first: 3) { nodes { id kind title lines { name } } } }';
    const [{ id }] = (await by.treasurer.ask(list)).memberInvoices.nodes;
    await open(coordinator, `invoices/${id}`);
    expect(await readMain(coordinator)).toMatch(/Cheese for Eastr.*Goat chese/);
    await by.treasurer.does('replaceMemberInvoice', { invoiceId: id });
    const old = { title: 'Cheese for Eastr', lines: [{ name: 'Goat chese' }] };
    expect((await by.treasurer.ask(list)).memberInvoices.nodes).toMatchObject([
      { kind: 'INVOICE', title: 'Cheese for Easter', lines: [{ name: 'Goat cheese' }] },
      { kind: 'CREDIT_NOTE', ...old },
      { id, ...old },
    ]);
  });
}, 240_000);

test('A closed annual statement keeps the names that it was closed with after they are edited', async () => {
  const { server, village, signInBoth, open } = await start();
  const { coordinator, treasurer } = village.by;
  const assetId = await pressInService(village);
  const account = 'expense:own_hall';
  await treasurer.does('setCategory', { account, name: 'Hall rent' });
  const rent = { account, amount: birr(50), paidAt: '2026-01-04T08:00:00Z', reason: 'Rent', reference: 'V-1' };
  await treasurer.doesApproved('enterIncomeOrExpense', rent);
  await moveClock(server, '2027-01-10T08:00:00Z');
  await treasurer.doesApproved('closeYear', { yearEndsAt: '2026-12-31T21:00:00.000Z', cashCounted: birr(0) });
  const [page] = await signInBoth();
  const readStatement = async (year: number) => {
    await open(page, `money/annual-statement?year=${year}-12-31`);
    return readMain(page);
  };
  const closed = await readStatement(2026);
  expect(closed).toMatch(/Village.*Hall rent.*Filter press/);

  await treasurer.does('setCategory', { account, name: 'Gifts' });
  await coordinator.does('correctEntry', { id: assetId, name: 'Screw press' });
  await coordinator.does('correctEntry', { id: 'village', name: 'Valley Union' });
  const { me } = await treasurer.ask('{ me { person { id } } }');
  await coordinator.doesApproved('correctEntry', { id: me.person.id, name: 'Somebody Else' });
  expect(await readStatement(2026)).toBe(closed);
  expect(await readStatement(2027)).toMatch(/Valley Union.*Gifts.*Screw press/);
}, 240_000);
