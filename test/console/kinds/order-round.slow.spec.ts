import { caughtUp } from '../../support/harness/caught-up';
import { millPrices } from '../../support/scenes/mill';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { download } from '../browser/browser';
import {
  answerAsUsual,
  choose,
  confirmColumns,
  editRow,
  openTask,
  readSavedRows,
  send,
  signIn,
  updatePreview,
  type Page,
} from '../driver';
import {
  alert,
  button,
  changeSingleArticles,
  countClicks,
  link,
  quantity,
  row,
  tapsOnSlowConnection,
  text,
} from './order-round.steps';
import { fill } from '../records/record-form';

let server: SpawnedServer;
let coordinator: Page;
let approver: Page;
let treasurer: Page;
let inspector: Page;
let ama: Page;
let bekele: Page;
let chaltu: Page;
let round: string;

beforeAll(async () => {
  server = await SpawnedServer.here();
  const village = await found(server, 'mill', 4);
  const { by, members } = village;
  const people = [by.coordinator, by.approver, by.treasurer, by.inspector, members[0]!.by, members[1]!.by] as const;
  [coordinator, approver, treasurer, inspector, ama, bekele, chaltu] = await signIn(server, village, [
    ...people,
    members[3]!.by,
  ]);
}, 120_000);
afterAll(() => server?.discard());

const open = (page: Page, path: string) => page.goto(`${server.url}/mill/${path}`);
const csv = (content: string) => ({ name: 'prices.csv', mimeType: 'text/csv', buffer: Buffer.from(content) });

const spices = Array.from({ length: 40 }, (_, place) => `P${place}\tSpice ${place}\tpiece\t1\t2.00\t\t`);
const prices = [millPrices, 'Spices\t\t\t\t\t\t', ...spices].join('\n');
const file = prices.replace('Name', 'Bidhaa').replace('White flour', 'White flor');

// Each test continues where the one before it ended.
test('Officers and members run order rounds in the pages, from the price list to the bills', async () => {
  await step('a coordinator imports a price list, and adds a missing tax rate without uploading it again', async () => {
    await open(coordinator, 'rounds');
    await link(coordinator, 'Import a price list').click();
    await coordinator.getByLabel('Excel or CSV file').setInputFiles(csv(file));
    await button(coordinator, 'Preview').click();
    await coordinator.getByLabel('Name', { exact: true }).selectOption('B');
    await confirmColumns(coordinator);
    await answerAsUsual(coordinator);
    await coordinator.getByLabel('Tax rate in % for rows').fill('0');
    await updatePreview(coordinator);
    const saved = await readSavedRows(coordinator);
    expect(saved).toMatch(/White flor[^]*?bag\s+100.00.*\s+4 × bag\s+400.00.*\s+10%\s+120.00/);
    expect(saved).toMatch(/Teff[^]*in steps of 0.1/);
    await editRow(coordinator, 4);
    await coordinator.getByLabel('Cell B4', { exact: true }).fill('White flour');
    await updatePreview(coordinator);
    await send(coordinator, 'Import price list');
    expect(await text(coordinator)).toContain('43 articles');
    expect(await text(coordinator)).toMatch(/10%\s+120.00\s+100.00/);
  });

  await step('an approver sees the articles, the corrected row and the file, and approves the terms', async () => {
    await link(coordinator, 'Propose these prices').click();
    const terms = { 'Short code': 'MILL', 'Yearly limit': '50000', 'Freight for one': '30' };
    await fill(coordinator, terms);
    await button(coordinator, 'Send for approval').click();
    expect(await text(coordinator)).toContain('Another officer has to approve them');
    // The corrected row stays in sight when one article of the list that waits is changed.
    await choose(coordinator, 'Change one article');
    await link(coordinator, 'Salt').click();
    await send(coordinator, 'Send for approval');
    await approver.goto(coordinator.url());
    expect(await approver.getByRole('row').filter({ hasText: 'Salt' }).last().innerText()).toContain('5.00');
    expect(await row(approver, 'White flor')).toContain('White flour');
    const offer = await link(approver, 'Supplier’s offer').getAttribute('href');
    expect(await (await fetch(`${server.url}${offer}`)).text()).toBe(file);
    await send(approver, 'Approve');
    expect(await text(approver)).toContain('Valid until');
  });

  await step('a member keeps what it typed while it searches a long list, and is told what is wrong', async () => {
    await coordinator.reload();
    await link(coordinator, 'Open a round').click();
    await send(coordinator, 'Open MILL-1', { 'Pick-up': 'The store' });
    round = coordinator.url();
    await openTask(ama, 'MILL-1');
    await quantity(ama, 'White flour').fill('4');
    await button(ama, 'More of White flour').click();
    await ama.getByLabel('To fill a case').fill('6');
    await ama.getByLabel('Find an article').fill('spice 39');
    await button(ama, 'Search').click();
    await quantity(ama, 'Spice 39').fill('1.5');
    await button(ama, 'Save basket').click();
    expect(await alert(ama)).toMatch(/^Spice 39 is ordered in steps/);
    expect(await quantity(ama, 'White flour').inputValue()).toBe('5');
    await button(ama, 'Less of Spice 39').click();
    await send(ama, 'Save basket');
    expect(await text(ama)).toMatch(/You pay at most\s+692.00/);
    expect(await row(ama, 'White flour')).toMatch(/5 bags\s+up to 6/);
  });

  await step('no tap on + or − is lost while each answer takes 600 ms', () => tapsOnSlowConnection(bekele, round));

  await step('a coordinator enters baskets from a meeting, and members with empty rows stay unanswered', async () => {
    await link(coordinator, 'Baskets from a meeting').click();
    for (const hasText of ['White flour', 'Salt'])
      await coordinator.getByRole('row').filter({ hasText }).getByRole('link', { name: 'Add' }).click();
    expect(await text(coordinator)).not.toContain('Presser 0');
    const quantities = { 'Presser 1: White flour': '2', 'Presser 1: Salt': '10', 'Presser 2: Salt': '3' };
    await send(coordinator, 'Save baskets', quantities);
    expect(await text(coordinator)).toContain('2 baskets from paper');
    await treasurer.goto(round);
    await send(treasurer, 'Approve selected');
    await coordinator.goto(`${round}/no-answer`);
    expect(await coordinator.getByRole('table').getByRole('link').allInnerTexts()).toEqual(['Presser 3']);
  });

  await step('a member rejects an order by phone, and a coordinator changes the place to collect', async () => {
    await link(coordinator, 'Presser 3').click();
    const basket = coordinator.url();
    const orderByPhone = async () => {
      await coordinator.goto(basket);
      await quantity(coordinator, 'Salt').fill('40');
      await send(coordinator, 'Save as order by phone');
    };
    await orderByPhone();
    await coordinator.goto(round);
    const entry = coordinator.getByRole('row').filter({ hasText: 'Order by phone' });
    await choose(coordinator, 'Withdraw', entry);
    await send(coordinator, 'Withdraw');
    expect(await text(coordinator)).not.toContain('1 order by phone');
    await orderByPhone();
    await chaltu.goto(round);
    expect(await text(chaltu)).toMatch(/Did Presser 3 order this by phone\?[^]*Salt\s+40 pieces/);
    await send(chaltu, 'Reject request', { Why: 'I said four' });
    await coordinator.goto(round);
    expect(await text(coordinator)).toContain('I said four');
    await send(coordinator, 'Save day and place', { 'Pick-up': 'The hall' });
    await ama.goto(round);
    expect(await text(ama)).toContain('The hall');
  });

  await step('a coordinator leaves a basket out, and gets a purchase order that names no member', async () => {
    await coordinator.goto(round);
    await send(coordinator, 'Close ordering now');
    await link(coordinator, 'Leave out baskets').click();
    await coordinator.getByLabel('Select Presser 2').check();
    await button(coordinator, 'Order without these…').click();
    await send(coordinator, 'Place order for 962.00 ETB', { Why: 'Has not paid' });
    expect(await row(coordinator, 'White flour')).toMatch(/8 bags\s+2\s+100.00\s+800.00/);
    expect(await text(coordinator)).not.toMatch(/Presser|120.00/);
    expect(decodeURIComponent((await link(coordinator, 'WhatsApp').getAttribute('href'))!)).toContain(
      'F1 White flour: 8 bags',
    );
    expect(await text(coordinator)).toMatch(/Delivery address\s+The hall/);
    expect((await download(coordinator, 'CSV')).text).toMatch(/8 bags.*800.00,bag,8\r?\n/);
  });

  await step('an inspector counts a shortage, prints the slips, and records what a member really took', async () => {
    await openTask(inspector, 'Check in the delivery');
    await send(inspector, 'Confirm delivery', { 'Received: White flour': '7' });
    await link(inspector, 'Hand-out slips').click();
    expect(await inspector.getByRole('row').filter({ hasText: 'White flour' }).allInnerTexts()).toEqual([
      expect.stringMatching(/5 bags\s+5 bags/),
      expect.stringMatching(/2 bags\s+2 bags/),
    ]);
    await link(inspector, 'Record a difference').click();
    await link(inspector, 'Presser 1').click();
    await send(inspector, 'Record hand-out', { Salt: '9' });
    await bekele.goto(round);
    expect(await row(bekele, 'Salt')).toMatch(/10 pieces\s+9 pieces/);
  });

  await step('a treasurer bills an invoice that differs once it is approved, and a member prints its own', async () => {
    await open(treasurer, 'invoices/details');
    await send(treasurer, 'Save details', { 'Postal address': 'Market Road 1\nAdama', 'Tax number': 'TIN-1' });
    await open(ama, 'invoices/details');
    await send(ama, 'Save details', { 'Legal name': 'Ama Oils plc' });
    await openTask(treasurer, 'Record the supplier’s invoice');
    await link(treasurer, 'The invoice differs').click();
    await send(treasurer, 'Record invoice', {
      'Invoice number': 'A-17',
      'Price: White flour': '110',
      'Total with tax': '929',
    });
    await coordinator.goto(round);
    await button(coordinator, /^Approve/).click();
    await treasurer.goto(round);
    expect(await text(treasurer)).toContain('The association bears 82.00 ETB');
    await send(treasurer, 'Bill 847.00 ETB');
    await caughtUp(server);
    await ama.goto(round);
    await link(ama, 'View invoice').click();
    expect(await text(ama)).toMatch(/Market Road 1\s+Adama\s+Tax number TIN-1\s+Invoice 000001\s+Ama Oils plc/);
    expect(await text(ama)).not.toContain('Presser 1');
  });

  await step('a member is asked at home to pay the bill of a round', async () => {
    await open(ama, 'home');
    expect(await text(ama)).toMatch(/You owe\s+[\d.]+ ETB[^]*MILL-1/);
    expect(await text(ama)).toMatch(/Estimated saving\s+[\d.,]+\sETB/);
    await open(ama, 'money');
    await choose(ama, 'Report a problem');
    expect(await text(ama)).toContain('MILL-1');
  });

  await step('a treasurer records a credit note, and bills the difference', async () => {
    await choose(treasurer, 'Record a credit note');
    await send(treasurer, 'Record credit note', {
      'Credit note number': 'C-1',
      'Price: White flour': '90',
      'Amount credited': '154',
    });
    // The invoice had a second person's approval, so its credit note needs one too.
    await coordinator.goto(round);
    await button(coordinator, /^Approve/).click();
    await treasurer.goto(round);
    await send(treasurer, 'Bill the differences');
    await caughtUp(server);
    await link(treasurer, 'Issued invoices').click();
    expect(await treasurer.getByRole('table').getByRole('link').allInnerTexts()).toHaveLength(4);
    await link(treasurer, 'Print 4 invoices').click();
    expect(await text(treasurer)).toMatch(/Credit note 000003[^]*Corrects invoice\s+000001/);
  });

  await step('a round takes the officers 15 clicks, from a new price list to the bank’s list', async () => {
    const officers = { coordinator, approver, treasurer };
    expect(
      await countClicks(
        server,
        officers,
        [ama, bekele],
        csv(prices.replaceAll('\t2.00\t\t', '\t2.00\t0%\t').replace('Spice 1\t', 'Pepper\t')),
      ),
    ).toBeLessThanOrEqual(15);
  });

  await step('a coordinator sees what a new list changes, and compares it with the old one', async () => {
    await open(coordinator, 'rounds/import');
    await coordinator.getByLabel('paste them here').fill(prices.replace('100.00', '110.00'));
    await button(coordinator, 'Preview').click();
    await confirmColumns(coordinator);
    await answerAsUsual(coordinator);
    await coordinator.getByLabel('Tax rate in % for rows').fill('0');
    await updatePreview(coordinator);
    await coordinator.getByLabel('Also send it for approval').uncheck();
    await updatePreview(coordinator);
    await send(coordinator, 'Import price list');
    expect(await text(coordinator)).toMatch(/882.00 ETB[^]*962.00 ETB[^]*Higher prices: 1\./);
    await open(coordinator, 'rounds/prices');
    await link(coordinator, 'Compare price lists').click();
    expect(await row(coordinator, 'Lowest')).toContain('882.00');
  });

  await step('a coordinator changes single articles, and the approver sees only these', () =>
    changeSingleArticles(coordinator, approver),
  );

  await step('a coordinator cancels a round and ends the agreement, and members read why', async () => {
    await open(coordinator, 'rounds');
    await send(coordinator, 'Open MILL-3');
    await send(coordinator, 'Call off', { Why: 'The mill is closed' });
    await ama.goto(coordinator.url());
    expect(await text(ama)).toMatch(/This round was cancelled[^]*The mill is closed/);
    await open(coordinator, 'rounds/prices');
    await coordinator.getByRole('table', { name: 'Supply agreements' }).getByRole('link').click();
    await send(coordinator, 'End the agreement', { Why: 'The mill is closed' });
    await open(coordinator, 'rounds');
    expect(await text(coordinator)).not.toContain('Open MILL-4');
  });
});
