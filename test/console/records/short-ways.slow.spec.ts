import type { Page as Phone } from 'playwright-core';
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { found, type Village } from '../../support/scenes/village';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { Effort } from '../browser/effort';
import { choose, paper, signIn, type Page } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { fill, flour, press, receipt, rowOf } from './record-form';

const sale = {
  'What did you sell': 'Oil',
  Buyer: 'Seed Union',
  'Sold on': '2025-12-01',
  'The buyer paid': '700',
  'Costs of selling': '40',
  Traders: '0.90',
};
const fair = {
  'Which fair': 'Food fair',
  Organiser: 'Seed Union',
  'Held on': '2025-12-05',
  'Organiser’s price': '900',
  'Price of a stand': '250',
};
const machine = { 'Which machine': 'Press', 'Last day': '2025-12-31', 'Cost of the month': '120', 'Hire rate': '8' };

describeInBrowser('Two officers record what six members did last month', () => {
  let server: SpawnedServer;
  let village: Village;
  let signedIn: Page[];
  let effort: Effort;
  let coordinator: Phone;
  let treasurer: Phone;

  beforeAll(async () => {
    server = await SpawnedServer.here();
    village = await found(server, 'village', 6, ['coordinator', 'treasurer']);
    signedIn = await signIn(server, village, [village.by.coordinator, village.by.treasurer]);
  });
  afterAll(() => server.discard());

  beforeEach(async () => {
    effort = new Effort();
    coordinator = await effort.watch('coordinator', await openPhoneLike(signedIn[0] as HttpPage));
    treasurer = await effort.watch('treasurer', await openPhoneLike(signedIn[1] as HttpPage));
    await coordinator.goto(`${server.url}/village/recorded/new`);
  });

  async function load(address: string, fields: string) {
    await caughtUp(server);
    const [id] = /recorded_\w+/.exec(address)!;
    return (await village.by.coordinator.ask(`{ recordedAction(id: "${id}") { ${fields} } }`)).recordedAction;
  }

  async function open(phone: Phone, address: string): Promise<void> {
    await caughtUp(server);
    await phone.goto(address);
  }

  async function submit(phone: Phone, button: string | RegExp): Promise<void> {
    await phone.getByRole('button', { name: button }).click();
    await phone.locator('#done, #why').waitFor();
    expect(await phone.locator('#why').allInnerTexts()).toEqual([]);
  }

  /** Returns the address of the approved record. */
  async function record(fields: Record<string, string>, row: Record<string, string>, money: string): Promise<string> {
    await fill(coordinator, { ...fields, 'Date of that': '2025-12-01' });
    for (const index of village.members.keys()) await fill(rowOf(coordinator, `Presser ${index}`), row);
    await coordinator
      .getByLabel('Invoice or receipt')
      .setInputFiles({ ...paper, buffer: Buffer.from(`%PDF-1.7 ${Object.values(fields).join()}`) });
    await coordinator.getByLabel('Document with the').setInputFiles(receipt);
    await coordinator.getByLabel(money).check();
    await submit(coordinator, 'Send for approval');
    await open(treasurer, coordinator.url());
    await submit(treasurer, /^Approve/);
    return coordinator.url();
  }

  it.each([
    ['Purchase', flour, { Quantity: '100' }, '150.00'],
    ['Sale', sale, { Quantity: '100' }, '120.00'],
    ['Fair or campaign', fair, { Stands: '1' }, '600.00'],
    ['Machine', machine, { Hours: '4' }, '72.00'],
  ])('%s: two forms and one hand-over, and "Do this again" records it anew', async (kind, fields, row, amount) => {
    if (kind !== 'Purchase') await press(coordinator, kind);
    const address = await record(fields, row, 'Settled outside');
    expect(await load(address, 'phase isHard saved { amount }')).toEqual({
      phase: 'RECORDED',
      isHard: true,
      saved: { amount },
    });
    expect(effort.count()).toEqual({ forms: 2, handOvers: 1 });

    const officer = signedIn[0]!;
    await officer.goto(address);
    await choose(officer, 'Do this again');
    await press(officer, 'Send for approval');
    expect(officer.url()).not.toBe(address);
    expect(await load(officer.url(), 'phase saved { amount } evidence { uri } comparedAt')).toEqual({
      phase: 'WAITING',
      saved: { amount },
      evidence: null,
      comparedAt: null,
    });
    await village.by.treasurer.does('decide', verdict(await load(officer.url(), proposals), 'AGAINST', 'Only a trial'));
  });

  it('Billed purchase with seven payments: four forms and two hand-overs', async () => {
    const address = await record(
      { ...flour, 'What did you buy': 'Rye', Freight: '60' },
      { Quantity: '100' },
      'Bill members',
    );
    expect(await load(address, 'stage')).toEqual({ stage: 'SETTLING' });
    await open(treasurer, address);
    await treasurer.getByRole('link', { name: 'Record payments' }).click();
    await submit(treasurer, 'Send for approval');
    await open(coordinator, address);
    expect((await village.by.coordinator.ask('{ proposals { id } }')).proposals).toHaveLength(7);
    await coordinator.getByRole('link', { name: 'Approve payments' }).click();
    await submit(coordinator, 'Approve selected');
    expect(await load(address, 'stage')).toEqual({ stage: 'CLOSED' });
    expect(effort.count()).toEqual({ forms: 4, handOvers: 2 });
  });

  it('takes pasted rows, and shows the cents that will be recorded while one types', async () => {
    await fill(coordinator, { ...flour, 'What did you buy': 'Yeast', 'Shop price': '50', Freight: '' });
    await coordinator
      .getByRole('group', { name: 'Presser 0', exact: true })
      .getByLabel('Quantity')
      .evaluate((field) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData('text', 'Presser 0\t1\nPresser 1\t1\nPreser 2\t1\n');
        field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
      });
    await coordinator.getByLabel('Do you mean').selectOption({ label: 'Presser 2' });
    await fill(coordinator, { 'Cost of goods': '100' });
    await coordinator.getByText('3 members · Cost 100.00').waitFor();
    const shown = await coordinator.locator('.share output:not(:empty)').allInnerTexts();
    await coordinator.getByLabel('Enter amounts per member').check();
    expect(await coordinator.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
    expect(await flawsOf(coordinator)).toEqual([]);
    await coordinator.getByLabel('Settled outside').check();
    await submit(coordinator, 'Send for approval');
    const { parts } = await load(coordinator.url(), 'parts { amount { amount } saved { amount } }');
    type Part = Record<'amount' | 'saved', { amount: string }>;
    expect(shown).toEqual(parts.map(({ amount, saved }: Part) => `Cost ${amount.amount} · saved ${saved.amount}`));
    expect(shown).toContain('Cost 33.34 · saved 16.66');
  });
});
