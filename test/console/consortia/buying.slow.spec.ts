import { caughtUp } from '../../harness/caught-up';
import { step } from '../../harness/story';
import { openTask, send, type Page } from '../driver';
import { actForFirm, findBrokenLinks, openOffice, payAll, textOf } from './office';

test('A consortium’s chair and treasurer buy in its name, with the association’s pages', async () => {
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
      expect(await textOf(page)).not.toContain('for Export Ltd');
      expect((await page.goto(`${home}/purchases/${office.consortiumId}/new`))?.status()).toBe(404);
    }
    await chair.goto(`${home}/purchases`);
    await chair.getByRole('link', { name: 'New purchase for Export Ltd' }).click();
    expect(await textOf(chair)).toContain('In the books of Export Ltd');
    const goods = { Name: 'Oilseed', Product: 'Niger seed', 'Unit, such as': 'kg' };
    await send(chair, 'Create purchase', { ...goods, 'Total quantity': '300', 'Number of members': '2' });
    purchase = chair.url();
  });

  await step('its next step is her task, and not the association’s', async () => {
    await association.coordinator.goto(purchase);
    expect(await textOf(association.coordinator)).toContain('In the books of Export Ltd');
    expect(await association.coordinator.locator('main form').count()).toBe(0);
    await openTask(chair, 'Oilseed');
    await send(chair, 'Invite members');
    await third.goto(`${home}/purchases`);
    expect(await textOf(third)).toMatch(/Oilseed\s*In the books of Export Ltd/);
  });

  await step('members request, and so does the chair for her own firm', async () => {
    await asMembers(async (page) => {
      await page.getByLabel('Quantity (kg)').fill('100');
      await page.getByLabel('Quantity (kg)').press('Enter');
      await page.getByRole('button', { name: /^Request this/ }).click();
      await page.getByText('You requested 100 kg.').waitFor();
    });
    await association.coordinator.goto(purchase);
    expect(await association.coordinator.getByRole('link', { name: /paper/i }).count()).toBe(0);
  });

  await step('she adds a supplier and its offer, which the treasurer approves', async () => {
    await sendAt(chair, 'Close requests');
    await send(chair, 'Add supplier', { Supplier: 'Gojam Traders' });
    await chair.getByLabel('Supplier', { exact: true }).first().selectOption({ label: 'Gojam Traders' });
    await send(chair, 'Add offer', { 'From quantity (kg)': '1', 'ETB per kg': '80', 'Valid until': '2026-03-30' });
    await send(chair, 'Propose this offer');
    await openTask(treasurer, 'Oilseed');
    await send(treasurer, 'Approve');
  });

  await step('the order is in the consortium’s name', async () => {
    await asMembers((page) => page.getByRole('button', { name: /^Order/ }).click());
    await sendAt(chair, 'Confirm purchase');
    expect(await textOf(chair)).toContain('Hello Gojam Traders, Export Ltd orders');
    expect(await findBrokenLinks(chair, purchase)).toEqual([]);
  });

  await step('it is delivered, inspected and billed', async () => {
    await sendAt(chair, 'Record delivery');
    await sendAt(treasurer, 'Save inspection');
    await sendAt(treasurer, 'Record invoice', { 'Invoice number': 'G-1', 'Goods (ETB)': '24,000' });
    await caughtUp(server);
    for (const page of [chair, treasurer, third]) expect(await findBrokenLinks(page, purchase)).toEqual([]);
    await treasurer.goto(purchase);
    await treasurer.getByRole('link', { name: /invoices/i }).last().click();
    expect(await treasurer.getByRole('table').innerText()).toMatch(/(?=[^]*Presser 0)(?=[^]*Presser 2)[^]*Presser 3/);
  });

  await step('it is paid in the consortium’s book', async () => {
    await payAll(office, 'receive');
    await payAll(office, 'pay');
    await caughtUp(server);
    const { bulkPurchases } = await village.by.coordinator.ask('{ bulkPurchases(first: 1) { nodes { phase book { title } } } }');
    expect(bulkPurchases.nodes).toEqual([{ phase: 'CLOSED', book: { title: 'Export Ltd' } }]);
  });
});
