import { caughtUp } from '../../support/harness/caught-up';
import { step } from '../../support/harness/story';
import { choose, newPage, openTask, paper, send, type Page } from '../driver';
import { fillInSugar, read } from '../short-ways/sugar';
import { actForFirm, findBrokenLinks, openOffice, payAll, textOf } from './office';

const goods = { Name: 'Oilseed', Product: 'Niger seed', 'Unit, such as': 'kg', 'Tax on goods': '0' };
const shopPrice = {
  'From quantity (kg)': '0',
  'ETB per kg': '12',
  'Shop or source': 'Merkato',
  'Date of the price': '2026-01-04',
};

async function request(page: Page): Promise<void> {
  await page.getByLabel('Quantity (kg)').fill('100');
  await page.getByLabel('Quantity (kg)').press('Enter');
  await page.getByRole('button', { name: /^Request this/ }).click();
  await page.getByText('You requested 100 kg.').waitFor();
}

test('A consortium’s chair and treasurer run a bulk purchase that is paid from the consortium’s own accounts', async () => {
  let purchase: string;
  const office = await openOffice();
  const { server, village, home, chair, treasurer, third, fourth, association } = office;
  const sendAt = async (page: Page, button: string, fields?: Record<string, string>) => {
    await page.goto(purchase);
    await send(page, button, fields);
  };
  /** The chair answers for her own firm. */
  const asMembers = async (answer: (page: Page) => Promise<void>) => {
    await actForFirm(chair, purchase, 'Presser 0');
    await answer(chair);
    for (const page of [third, fourth]) {
      await page.goto(purchase);
      await answer(page);
    }
  };

  await step('only the chair is offered a purchase in its name', async () => {
    for (const page of [association.coordinator, treasurer, third]) {
      await page.goto(`${home}/purchases`);
      expect(await textOf(page)).not.toContain('for Export plc');
      expect((await page.goto(`${home}/purchases/${office.consortiumId}/new`))?.status()).toBe(404);
    }
    await chair.goto(`${home}/purchases`);
    await chair.getByRole('link', { name: 'New purchase for Export plc' }).click();
    expect(await textOf(chair)).toContain('In the books of Export plc');
    await chair.getByRole('link', { name: 'Ask for offers' }).click();
    await send(chair, 'Create purchase', { ...goods, 'Total quantity': '300', 'Number of members': '2' });
    purchase = chair.url();
  });

  await step('its next step is her task, and not the association’s', async () => {
    await association.coordinator.goto(purchase);
    expect(await textOf(association.coordinator)).toContain('In the books of Export plc');
    expect(await association.coordinator.locator('main form, main a[href*="form="]').count()).toBe(0);
    await openTask(chair, 'Oilseed');
    await send(chair, 'Invite members');
    await third.goto(`${home}/purchases`);
    expect(await textOf(third)).toMatch(/Oilseed\s*In the books of Export plc/);
  });

  await step('members request, and so does the chair for her own firm', async () => {
    await asMembers(request);
    await association.coordinator.goto(purchase);
    expect(await association.coordinator.getByRole('link', { name: /paper/i, includeHidden: true }).count()).toBe(0);
  });

  await step('she adds a supplier and its offer, which the treasurer approves', async () => {
    await sendAt(chair, 'Save shop price', shopPrice);
    await sendAt(treasurer, 'Approve');
    await sendAt(chair, 'Close requests');
    await send(chair, 'Add supplier', { Supplier: 'Gojam Traders' });
    await chair.getByLabel('Supplier', { exact: true }).first().selectOption({ label: 'Gojam Traders' });
    await send(chair, 'Add offer', { 'From quantity (kg)': '1', 'ETB per kg': '10', 'Valid until': '2026-03-30' });
    await send(chair, 'Propose this offer');
    await openTask(treasurer, 'Oilseed (Export plc)');
    await send(treasurer, 'Approve');
  });

  await step('the order is in the consortium’s name', async () => {
    await asMembers((page) => page.getByRole('button', { name: /^Order/ }).click());
    await sendAt(chair, 'Confirm purchase');
    expect(await chair.getByLabel('The order').inputValue()).toContain('Hello Gojam Traders, Export plc orders');
    expect(await findBrokenLinks(chair, purchase)).toEqual([]);
  });

  await step('it is delivered, inspected and billed', async () => {
    await sendAt(chair, 'Record delivery');
    await sendAt(treasurer, 'Save inspection');
    await sendAt(treasurer, 'Record invoice', { 'Invoice number': 'G-1', 'Goods (ETB)': '3,000' });
    await caughtUp(server);
    for (const page of [chair, treasurer, third]) expect(await findBrokenLinks(page, purchase)).toEqual([]);
    await treasurer.goto(purchase);
    await treasurer
      .getByRole('link', { name: /invoices/i })
      .last()
      .click();
    expect(await treasurer.getByRole('table').innerText()).toMatch(/(?=[^]*Presser 0)(?=[^]*Presser 2)[^]*Presser 3/);
  });

  await step('it is paid in the consortium’s book', async () => {
    await payAll(office, 'receive');
    await payAll(office, 'pay');
    await caughtUp(server);
    const { bulkPurchases } = await village.by.coordinator.ask(
      '{ bulkPurchases(first: 1) { nodes { phase book { title } } } }',
    );
    expect(bulkPurchases.nodes).toEqual([{ phase: 'CLOSED', book: { title: 'Export plc' } }]);
  });
});

test('A consortium buys at a known price', async () => {
  const office = await openOffice();
  const { home, consortiumId, chair, treasurer, third } = office;
  await chair.goto(`${home}/purchases/${consortiumId}/new`);
  await fillInSugar(chair);
  await send(chair, 'Send for approval');
  const purchase = chair.url();
  await read(treasurer, purchase);
  await send(treasurer, 'Approve');
  await openTask(third, 'Sugar');
  await third.getByLabel('Quantity (kg)').fill('100');
  await third.getByLabel('Quantity (kg)').press('Enter');
  await third.getByRole('button', { name: /^Order/ }).click();
  await read(chair, purchase);
  await choose(chair, 'Correct the purchase');
  await send(chair, 'Send for approval', { 'Price per unit': '7.50' });
  expect(await read(chair, purchase)).not.toContain('Confirm purchase');
  await read(treasurer, purchase);
  await send(treasurer, 'Approve');
  await read(chair, purchase);
  await send(chair, 'Confirm purchase');
  await send(chair, 'Record delivery');
  await read(treasurer, purchase);
  await treasurer.getByLabel('PDF of the invoice').setInputFiles(paper);
  await send(treasurer, 'Accept delivery', { 'Invoice number': 'S-1' });
  expect(await read(third, purchase)).toMatch(/In the books of Export plc[^]*790\.00/);

  await read(chair, purchase);
  await choose(chair, 'Do this again');
  await send(chair, 'Send for approval', { Product: 'Salt' });
  expect(await textOf(chair)).toContain('In the books of Export plc');
});

test('A consortium’s chair and treasurer ask suppliers for sealed bids in the consortium’s name', async () => {
  const { home, consortiumId, chair, treasurer, third, fourth } = await openOffice();
  await chair.goto(`${home}/consortia/${consortiumId}`);
  await chair.getByText('Start a joint action').click();
  await chair.getByRole('link', { name: 'New purchase' }).click();
  await chair.getByRole('link', { name: 'Ask for offers' }).click();
  await send(chair, 'Create purchase', { ...goods, 'Total quantity': '200', 'Number of members': '2' });
  const purchase = chair.url();
  await send(chair, 'Invite members');
  await send(chair, 'Save shop price', shopPrice);
  await treasurer.goto(purchase);
  await send(treasurer, 'Approve');
  for (const page of [third, fourth]) {
    await page.goto(purchase);
    await request(page);
  }
  await chair.goto(purchase);
  await send(chair, 'Close requests');
  for (const name of ['Gojam Traders', 'Wollo Seed']) await send(chair, 'Add supplier', { Supplier: name });
  await chair.getByText('Ask suppliers for sealed bids').click();
  for (const box of await chair.locator('[name=supplierIds]').all()) await box.check();
  await send(chair, 'Prepare invitation', {
    'Where and when to deliver': 'Our store',
    'Deadline for bids': '2026-02-10T18:00',
  });
  await openTask(treasurer, 'Oilseed');
  await send(treasurer, 'Approve');

  const supplier = newPage();
  for (const officer of [chair, treasurer]) {
    await openTask(officer, 'Send the suppliers their links');
    const href = await officer.getByRole('link', { name: 'WhatsApp' }).first().getAttribute('href');
    const message = new URL(href ?? '').searchParams.get('text') ?? '';
    expect(message).toMatch(/^Export plc asks for your price/);
    await supplier.goto(message.slice(message.indexOf('http')));
  }
  expect(await textOf(supplier)).toContain('Export plc asks for your price.');
});
