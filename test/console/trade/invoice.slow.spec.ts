import type { Page as Phone } from 'playwright-core';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { birr, found, kg, type Village } from '../../support/scenes/village';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { confirmColumns, paper, signIn } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { fill } from '../records/record-form';
import { tickPayments } from '../short-ways/payments';
import { expectHledgerAgrees } from './hledger';

describeInBrowser('A group that is registered for 10 % tax', () => {
  let server: SpawnedServer;
  let village: Village;
  let coordinator: Phone;
  let treasurer: Phone;

  beforeEach(async () => {
    server = await SpawnedServer.here();
    village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
    const { by, members } = village;
    await by.treasurer.does(
      'decide',
      verdict(await by.coordinator.does('changeRules', { salesTax: '0.1' }, proposals)),
    );
    await by.coordinator.does('registerSupplier', { name: 'Exporter', isBuyer: true });
    await by.treasurer.does('setSellerDetails', { address: 'Market 1', taxNumber: 'ET-1' });
    for (const { enterpriseId } of members)
      await by.treasurer.does('setBuyerDetails', { enterpriseId, address: 'Mill Road 4' });
    const pages = await signIn(server, village, [by.coordinator, by.treasurer]);
    coordinator = await openPhoneLike(pages[0] as HttpPage);
    treasurer = await openPhoneLike(pages[1] as HttpPage);
  });
  afterEach(() => server.discard());

  const fileOf = (content: string) => ({ ...paper, buffer: Buffer.from(`%PDF-1.7 ${content}`) });
  async function read(phone: Phone): Promise<string> {
    return (await phone.getByRole('main').innerText()).replace(/\s+/g, ' ');
  }

  async function open(phone: Phone, path: string, ...links: string[]): Promise<Phone> {
    await caughtUp(server);
    await phone.goto(`${server.url}/village/${path}`);
    for (const name of links) {
      const href = await phone.getByRole('main').getByRole('link', { name }).first().getAttribute('href');
      await phone.goto(new URL(`${href}`, phone.url()).href);
    }
    return phone;
  }

  async function submit(phone: Phone, name: string | RegExp): Promise<void> {
    await phone.getByRole('button', { name, exact: true }).click();
    await phone.locator('#done, #why').waitFor();
    expect(await phone.locator('#why').allInnerTexts()).toEqual([]);
  }

  async function approveEntries(): Promise<void> {
    await open(coordinator, 'money/confirm');
    for (const entry of await coordinator.getByRole('checkbox').all()) await entry.check();
    await submit(coordinator, 'Approve selected');
  }

  /** Returns the path of the sale. */
  async function agreeOnSale(): Promise<string> {
    await open(coordinator, 'sales/new');
    await fill(coordinator, { Product: 'Cocoa', Target: '200', Unit: 'kg', 'Buyer pays': '6', 'Traders pay': '5' });
    await fill(coordinator, { 'Last day for promises': '2026-01-10', 'Last day for deliveries': '2026-01-20' });
    await coordinator.getByLabel('Document with the buyer’s').setInputFiles(fileOf('offer'));
    await submit(coordinator, 'Create sale');
    const saleId = /sale_\w+/.exec(coordinator.url())?.[0];
    const promised = [{ grade: 'Standard', quantity: kg(100) }];
    for (const { by, enterpriseId } of village.members)
      await by.does('promiseToSell', { saleId, enterpriseId, promised });
    await moveClock(server, '2026-01-11T08:00:00Z');
    expect(await read(await open(treasurer, `sales/${saleId}`))).toMatch(/Tax rate 10 ?%/);
    await submit(treasurer, 'Approve');
    return `sales/${saleId}`;
  }

  async function sellAndInvoice(): Promise<void> {
    const sale = await agreeOnSale();
    await fill(await open(treasurer, sale, 'Buyer’s billing details'), { 'Tax number': 'ET-9' });
    await treasurer.locator('textarea').fill('Quay 10');
    await submit(treasurer, 'Save details');
    await fill(await open(coordinator, sale), { 'Presser 0': '100', 'Presser 1': '100' });
    await coordinator.getByLabel('Weighing sheet').setInputFiles(fileOf('weights'));
    await submit(coordinator, 'Send for approval');
    await (await open(treasurer, sale)).getByLabel('Buyer’s receipt').setInputFiles(fileOf('receipt'));
    await submit(treasurer, 'Approve and bill the buyer');
    expect(await read(await open(treasurer, sale, 'Buyer’s invoices', 'Invoice 000001'))).toMatch(
      /Market 1.*Exporter Quay 10 Tax number ET-9.*Grade Standard, lot 1.*200 kg.*1,200\.00.*120\.00.*1,320\.00/,
    );
    await treasurer.goto(`${treasurer.url()}?form=replaceMemberInvoice`);
    await submit(treasurer, 'Replace invoice');
    expect(await read(await open(treasurer, 'money/receive'))).toMatch(/Exporter.*Invoice 000003.*1,320\.00/);
    await tickPayments(await open(treasurer, sale), { only: 'Exporter', paper: fileOf('statement') });
    await approveEntries();
    expect(await read(await open(treasurer, 'money/pay'))).toMatch(/To pay 1,320.*Owed to the tax office \D*120/);
  }

  async function payTaxAndWithdrawRefund(): Promise<void> {
    expect(await flawsOf(await open(treasurer, 'money/pay', 'Record a tax payment'))).toEqual([]);
    await submit(treasurer, 'Record a tax payment');
    expect(await read(await open(treasurer, 'money/tax'))).toMatch(/Waiting for approval: Tax payment, 120\.00/);
    expect(await read(await open(coordinator, 'money/confirm'))).toContain('Tax payment, −120.00 Main bank account');
    await approveEntries();
    expect(await read(await open(treasurer, 'money/cashbook'))).not.toMatch(/Transfer\b/);
    await fill(await open(treasurer, 'money/tax', 'Tax refund'), { Amount: '20' });
    await submit(treasurer, 'Record a tax refund');
    await approveEntries();
    expect(await read(await open(treasurer, 'money/tax'))).toMatch(/Owed to the tax office \D*20/);
    const { accountItems } = await village.by.treasurer.ask('{ accountItems(first: 50) { nodes { id reason } } }');
    const refund = accountItems.nodes.find(({ reason }: { reason: string }) => reason === 'Tax refund');
    await (await open(treasurer, `money/items/${refund.id}?form=reverseItem`)).getByLabel('It was a mistake').check();
    await fill(treasurer, { Reason: 'It never came.' });
    await submit(treasurer, /^Withdraw/);
    await approveEntries();
    expect(await read(await open(treasurer, 'money/tax'))).toMatch(/Owed to the tax office \D*0/);
  }

  async function enterTaxTwice(): Promise<void> {
    const doubts = 'proposals { doubts { repeats { reason } } }';
    const payment = { from: 'BANK', to: 'TAX', amount: birr(120), reason: 'Tax of January' };
    const { proposals: waiting } = await village.by.treasurer.does('enterTransfer', payment, doubts);
    expect(waiting).toMatchObject([{ doubts: { repeats: { reason: 'Tax payment' } } }]);
  }

  async function importTaxPayment(): Promise<void> {
    const [page] = await signIn(server, village, [village.by.treasurer]);
    await page.goto(`${server.url}/village/money/bank`);
    await page.getByLabel(/^Or paste/).fill('Date,Text,Amount\n2026-01-11,REVENUE,-120.00\n2026-01-11,VAT,-7.00');
    await page.getByRole('button', { name: 'Preview' }).first().click();
    await confirmColumns(page);
    expect(await page.getByRole('main').innerText()).toContain('Recorded already');
    await page.getByLabel(/^Or record as an expense/).selectOption({ label: 'Tax office, paid or refunded' });
    await page
      .getByRole('button', { name: /^Enter/ })
      .first()
      .click();
    await approveEntries();
    expect(await read(await open(treasurer, 'money/tax'))).toMatch(/Owed by the tax office \D*7/);
  }

  async function expectListsByReader(): Promise<void> {
    const lists = `{ usual: memberInvoices(first: 9) { nodes { id } }
      all: memberInvoices(first: 9, withSalesAndDues: true) { nodes { id } } }`;
    const { usual, all } = await village.by.treasurer.ask(lists);
    expect([usual.nodes.length, all.nodes.length]).toEqual([0, 5]);
    for (const { by } of village.members) {
      expect((await by.ask(lists)).all.nodes.length).toBe(1);
      expect(await by.ask(`{ node(id: "${all.nodes.at(-1).id}") { id } }`)).toEqual({ node: null });
    }
  }

  async function invoiceDues(): Promise<void> {
    await fill(await open(treasurer, 'money/charge-dues'), { 'Amount for each member': '50' });
    await treasurer.getByRole('button', { name: 'Preview' }).click();
    await submit(treasurer, 'Send for approval');
    expect(await read(await open(coordinator, 'money/dues', 'Dues 2026'))).toContain('With numbered invoices');
    await submit(coordinator, /^Approve/);
    expect(await read(await open(treasurer, 'money/dues', 'Dues 2026', 'Invoices', 'Invoice 000005'))).toMatch(
      /Market 1.*Mill Road 4.*Dues 2026.*Period.*Membership dues.*50\.00/,
    );
  }

  async function cancelDues(): Promise<void> {
    const batchId = /batch_\w+/.exec((await open(treasurer, 'money/dues', 'Dues 2026')).url())?.[0];
    const reversal = await village.by.treasurer.does('reverseBatch', { batchId, reason: 'Too early.' }, proposals);
    await village.by.coordinator.does('decide', verdict(reversal));
    expect((await read(await open(treasurer, 'invoices'))).match(/Cancelled by credit note/g)).toHaveLength(2);
    const sheet = await read(await open(treasurer, 'invoices', 'Invoice 000005'));
    expect(sheet).toContain('Cancelled by credit note');
    expect(sheet).not.toMatch(/\bDue\b|reference/i);
    expect(await read(await open(treasurer, 'money/journal'))).toContain('Credit note 000006');
  }

  it('invoices 1,320 for 200 kg at 6.00, pays 120 of tax, and gives dues the next numbers', async () => {
    await sellAndInvoice();
    await payTaxAndWithdrawRefund();
    await invoiceDues();
    await expectListsByReader();
    await cancelDues();
    await importTaxPayment();
    await expectHledgerAgrees(server, village);
    await expectSoundLog(server, village.association);
    await enterTaxTwice();
  });
});
