import { range } from 'es-toolkit';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { found, type Village } from '../../support/scenes/village';
import { press as machine } from '../../support/scenes/workshop';
import { paper, signIn, type Page } from '../driver';
import { fill, flour, press, receipt, rowOf } from './record-form';

let server: SpawnedServer;
let village: Village;
let page: Page;
let treasurer: Page;

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  [page, treasurer] = await signIn(server, village, [village.by.coordinator, village.by.treasurer]);
});
afterAll(() => server.discard());

const open = (query = '', tab = page) => tab.goto(`${server.url}/village/recorded/new${query}`);
const shownId = () => /recorded_\w+/.exec(page.url())![0];
const load = async (fields: string, id = shownId()) =>
  (await village.by.coordinator.ask(`{ recordedAction(id: "${id}") { ${fields} } }`)).recordedAction;
const approve = async () => village.by.treasurer.does('decide', verdict(await load(proposals)));

/** Returns what the page refuses, or an empty text. */
async function send(tab = page): Promise<string> {
  await press(tab, 'Send for approval');
  return (await tab.getByRole('alert').allTextContents()).join();
}

async function begin(title: string): Promise<void> {
  await open();
  await fill(page, { ...flour, 'What did you buy': title });
  await page.getByLabel('Settled outside').check();
}

async function paste(text: string): Promise<void> {
  await page.getByText('Paste from a spreadsheet').click();
  await fill(page, { 'Copied rows': text });
  await press(page, 'Fill in these rows');
}

describe('The form for a past action, without scripts', () => {
  it('presets no money choice, and keeps texts and papers through other kinds, more rows and refusals', async () => {
    await open();
    expect(await page.locator('[type=radio][checked]').count()).toBe(0);
    await page.getByText('Tax and more').click();
    await fill(page, { ...flour, Supplier: 'North Mill', 'Tax on': '51' });
    await page.getByLabel('Invoice or receipt').setInputFiles(paper);
    await page.getByLabel('Document with the shop price').setInputFiles(receipt);
    await fill(rowOf(page, 'Presser 1'), { Quantity: '400 kg' });
    await press(page, 'Fair or campaign');
    await fill(page, { 'Part paid by a grant': '100' });
    for (const button of ['Sale', 'Machine', 'Purchase', 'Add rows']) await press(page, button);
    await fill(rowOf(page, 'Row 5'), { Member: 'presser 1', Quantity: '200' });
    await page.getByLabel('Bill members').check();
    expect(await send()).toContain('Enter the date of the document');
    await fill(page, { 'Date of that': '2025-12-02' });
    expect(await send()).toContain('Billing needs a registered supplier');
    await page.getByLabel('Settled outside').check();
    expect(await send()).toContain('Presser 1: This member has a row already');
    expect(await rowOf(page, 'Presser 1').last().innerText()).toContain('has a row already');
    await fill(rowOf(page, 'Presser 1').last(), { Quantity: '' });
    await fill(rowOf(page, 'Presser 2'), { Quantity: '200' });
    await press(page, 'Calculate');
    expect(await rowOf(page, 'Presser 2').innerText()).toContain('Cost 170.00 · plus tax 17.00 · saved 50.00');
    expect(await send()).toBe('');
    await approve();
    expect(await load('partyName unit isHard total { amount } saved { amount }')).toEqual({
      partyName: 'North Mill',
      unit: 'kg',
      isHard: true,
      total: { amount: '561.00' },
      saved: { amount: '150.00' },
    });
  });

  it('asks about an unknown name, an unreadable figure and a price alone that is far off', async () => {
    await begin('Sugar');
    await paste('Member\tkg\nPresser 0\t3oo\nPreser 2\t300\nTotal\t600');
    expect(await send()).toContain('No member or former member is called “Preser 2”');
    await page.getByLabel('Do you mean').selectOption({ label: 'Presser 2' });
    expect(await send()).toContain('Presser 0: “3');
    await fill(rowOf(page, 'Presser 0'), { Quantity: '300' });
    await fill(page, { 'Shop price': '55' });
    expect(await send()).toContain('That gap is unusually large');
    await fill(page, { 'Shop price': '1.10', 'Cost of goods': '4800' });
    expect(await send()).toContain('That gap is unusually large');
    await fill(page, { 'Cost of goods': '480' });
    expect(await send()).toBe('');
    expect(await load('supplier { name } rows { enterprise { name } }')).toEqual({
      supplier: { name: 'Seed Union' },
      rows: ['Presser 0', 'Presser 2'].map((name) => ({ enterprise: { name } })),
    });
  });

  it('corrects a record in each phase, keeps or removes its papers, upholds a row, and notices a newer version', async () => {
    await begin('Salt');
    await fill(page, { 'Date of that': '2025-12-02' });
    await page.getByLabel('Invoice or receipt').setInputFiles(paper);
    await page.getByLabel('Document with the shop price').setInputFiles(receipt);
    await paste('Presser 0\t400\nPresser 1\t200');
    await send();
    // The sugar had the same supplier, day and total.
    expect(await page.locator('.notice.bad').innerText()).toContain('Sugar');
    const recordId = shownId();
    const correct = async (freight: string) => {
      await open(`?corrects=${recordId}`);
      await fill(page, { Freight: freight });
      expect(await send()).toBe('');
    };
    await correct('40');
    await treasurer.goto(page.url());
    const papers = await treasurer.locator('.approval a.paper').allInnerTexts();
    expect(papers.filter((name) => name.includes('comparison price'))).toHaveLength(1);
    await village.by.treasurer.does('decide', verdict(await load(proposals), 'AGAINST', 'Wrong freight'));
    await correct('50');
    await approve();
    await village.by.coordinator.doesApproved('withdrawRecordedAction', { recordId, reason: 'Entered twice' });
    await open(`?corrects=${recordId}`, treasurer);
    await correct('60');
    await approve();
    expect(await load('phase isHard saved { amount }')).toEqual({
      phase: 'RECORDED',
      isHard: true,
      saved: { amount: '120.00' },
    });
    await press(treasurer, 'Add rows');
    expect(await send(treasurer)).toContain('since you opened the form');

    const { by, enterpriseId } = village.members[0]!;
    await by.does('objectToRecordedAction', { recordId, enterpriseId, reason: 'We took less' });
    await open(`?corrects=${recordId}`);
    await page.getByLabel(/Uphold the row of Presser 0.*We took less/).check();
    expect(await send()).toBe('');
    await open(`?corrects=${recordId}`);
    await page.getByLabel('Remove the earlier document with the price').check();
    expect(await send()).toBe('');
    await approve();
    expect(await load('isHard evidence { uri } comparisonEvidence { uri }')).toEqual({
      isHard: false,
      evidence: { uri: expect.any(String) },
      comparisonEvidence: null,
    });
    await page.goto(`${server.url}/village/recorded/${recordId}`);
    expect(await page.getByRole('link', { name: 'Add documents' }).getAttribute('href')).toContain(
      `corrects=${recordId}`,
    );
    expect((await load('parts { answer }')).parts).toEqual([{ answer: 'UPHELD' }, { answer: 'NONE' }]);
  });

  it('keeps the machine, the cluster and the paid member in a correction, and shows them to the approver of many', async () => {
    const { coordinator } = village.by;
    await coordinator.does('registerAsset', machine(village, village.members[1]!.personId));
    await coordinator.does('createCluster', {
      name: 'Weavers',
      sector: 'Cloth',
      territory: 'Adama',
      stage: 'UNDERPERFORMING',
    });
    await open('?kind=MACHINE');
    await page.getByText('Tax and more').click();
    await fill(page, {
      'Which machine': 'Pressing',
      'Last day': '2025-12-31',
      'Cost of the': '120',
      'If it was paid to a member': 'presser 2',
    });
    await page.getByLabel('Machine that is registered').selectOption({ label: 'Filter press' });
    await page.locator('[name=clusterId]').selectOption({ label: 'Weavers' });
    await page.getByLabel('Enter the day of each use').check();
    await fill(rowOf(page, 'Presser 0'), { Day: '2025-12-09', Hours: '4' });
    await page.getByLabel('Settled outside').check();
    expect(await send()).toBe('');
    await open(`?corrects=${shownId()}`);
    expect(await page.locator('[name=hasDays][checked]').count()).toBe(1);
    await fill(rowOf(page, 'Presser 0'), { Hours: '5' });
    expect(await send()).toBe('');
    await treasurer.goto(`${server.url}/village/tasks`);
    const [row] = await treasurer.getByRole('row').filter({ hasText: 'Pressing' }).allTextContents();
    expect(row).toMatch(/Presser 0.*9\sDec.*\(5\).*Filter press.*Weavers.*Presser 2/);
  });

  it('takes mixed goods by value, also of a former member', async () => {
    const { enterpriseId } = village.members[1]!;
    await village.by.coordinator.doesApproved('endMembership', { enterpriseId, reason: 'Moved away' });
    await begin(' Groceries');
    expect(await rowOf(page, 'Presser 1').count()).toBe(0);
    await fill(page, { 'Cost of goods': '', 'Shop price': '', Unit: '' });
    await paste('Name;Amount alone;Value\nPresser 0;250,50;200\nPresser 1;120;100');
    expect(await send()).toBe('');
    expect(await load('saved { amount }')).toEqual({ saved: { amount: '40.50' } });
  });

  it('lists nobody in a group of 600, and sends and reopens 300 rows', async () => {
    const names = range(600).map((number) => `Farm ${number}`);
    const firm = { kind: 'FIRM', size: 'MICRO', sector: 'Oil', isMember: true, clusterId: village.clusterId };
    for (const name of names)
      await village.by.coordinator.does('registerEnterprise', { ...firm, name, registrationNumber: name });
    await begin('Seed');
    expect(await page.locator('.share').count()).toBe(5);
    await paste(
      names
        .slice(-301)
        .map((name) => `${name}\t2`)
        .join('\n'),
    );
    expect(await send()).toContain('300 rows at most');
    await page.locator('[name="rows.7.quantity"]').fill('0');
    expect(await send()).toBe('');
    await open(`?corrects=${shownId()}`);
    expect(await page.locator('#shares').innerText()).toMatch(
      /300 members · Cost 510.00\sETB · members saved 150.00\sETB/,
    );
  });
});
