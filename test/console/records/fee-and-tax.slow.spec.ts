import { proposals, verdict } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { found, type Village } from '../../support/scenes/village';
import { paper, signIn, type Page } from '../driver';
import { fill, press, rowOf } from './record-form';

let server: SpawnedServer;
let village: Village;
let page: Page;
let approver: Page;

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  [page, approver] = await signIn(server, village, [village.by.coordinator, village.by.treasurer]);
});
afterAll(() => expectSoundLog(server, 'village').finally(() => server.discard()));

const setFee = (purchaseFee: string) =>
  village.by.coordinator.doesApproved('changeRules', { purchaseFee, salesTax: '0.19' });
const open = (query: string) => page.goto(`${server.url}/village/recorded/new?${query}`);
const shownId = () => /recorded_\w+/.exec(page.url())![0];
const load = async (fields: string) =>
  (await village.by.coordinator.ask(`{ recordedAction(id: "${shownId()}") { ${fields} } }`)).recordedAction;
const approve = async () => village.by.treasurer.does('decide', verdict(await load(proposals)));

async function begin(kind: string, fields: Record<string, string>): Promise<void> {
  await setFee('0.05');
  await open(`kind=${kind}`);
  await fill(page, { '(What did|Which fair)': kind, '(Supplier|Buyer|Organiser)': 'Seed Union', ...fields });
  await page.getByLabel('Invoice or receipt').setInputFiles(paper);
  await page.getByLabel(/Bill (members|the buyer)/).check();
}

async function readAsApprover(): Promise<string> {
  await approver.goto(page.url());
  return (await approver.locator('main').innerText()).replaceAll(/\s+/g, ' ');
}

describe('The form for a past action of a registered group', () => {
  it('presets the rates, asks about a discount, and keeps the terms in a correction', async () => {
    await begin('PURCHASE', { 'Bought on': '2025-12-14', 'Cost of goods': '90', 'Tax on the': '10.62' });
    await fill(rowOf(page, 'Presser 0'), { Amount: '60', 'Total alone': '66', 'Own tax rate': '7' });
    await fill(rowOf(page, 'Presser 1'), { Amount: '40', 'Total alone': '44', 'Own tax rate': '19' });
    await press(page, 'Send for approval');
    expect(await rowOf(page, 'Presser 0').innerText()).toContain('56.70 · including a fee of 2.70 · plus tax 4.29');
    await page.getByLabel('Yes, share the discount').check();
    await press(page, 'Send for approval');
    expect(await readAsApprover()).toMatch(
      /Discount\D+10.00.*purchases 5% Fee\D+4.50.*charges\D+11.47.*Members saved 15.50/,
    );
    await approve();
    const parts = 'parts { amount { amount } fee { amount } tax { amount } }';
    const billed = await load(parts);

    await setFee('0.1');
    await open(`corrects=${shownId()}`);
    await fill(page, { 'Bought on': '2025-12-13' });
    await press(page, 'Send for approval');
    await approve();
    expect(await load(parts)).toEqual(billed);
    const shown = await readAsApprover();
    expect(shown).toMatch(/Estimated saving 15.50.*Fee included.*Tax on the invoice 10.62/);
    expect(shown).not.toMatch(/Members saved|Not counted/);
  });

  it('takes the tax and the commission of a sale', async () => {
    await begin('SALE', {
      'Sold on': '2025-12-14',
      'The buyer paid': '1200',
      'Tax on': '120',
      'The association': '60',
    });
    await fill(rowOf(page, 'Presser 0'), { Quantity: '100' });
    expect(await page.locator('main').innerText()).toMatch(/Tax on the invoice[^]*Who took part[^]*no tax invoices/);
    await press(page, 'Send for approval');
    expect(await readAsApprover()).toMatch(
      /Buyer Seed Union.*Tax on the invoice\D+120.00(?!.*120.00).*1,320.00.*Commission\D+60.00.*1,140.00/,
    );
  });

  it('charges no fee on a fair, and shows its turnover', async () => {
    await begin('CAMPAIGN', { 'Held on': '2025-12-14', 'Organiser’s price': '500' });
    await fill(rowOf(page, 'Presser 0'), { Stands: '1' });
    await press(page, 'Send for approval');
    await approve();
    expect(await load('isTurnover parts { fee { amount } }')).toEqual({ isTurnover: true, parts: [{ fee: null }] });
  });
});
