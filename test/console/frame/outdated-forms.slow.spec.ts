import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { buyerPays, contractCocoa, openCocoa } from '../../support/scenes/cocoa';
import { agreed, millPrices, opened } from '../../support/scenes/mill';
import { birr, evidence, found, kg } from '../../support/scenes/village';
import { choose, paper, send, signIn, type Page } from '../driver';
import { chooseInRow } from '../purchases/correcting';

let server: SpawnedServer;
beforeAll(async () => void (server = await SpawnedServer.here()));
afterAll(() => server?.discard());

const open = (page: Page, url: string) => caughtUp(server).then(() => page.goto(url));

/** Sends a form, and agrees to the questions that it shows already. Resolves to the refusal, or to an empty text. */
async function submit(page: Page, name: string, fields: Record<string, string> = {}): Promise<string> {
  await caughtUp(server);
  for (const [label, value] of Object.entries(fields)) await page.getByLabel(label).first().fill(value);
  for (const file of await page.locator('input[type=file][required]').all()) await file.setInputFiles(paper);
  for (const box of await page.locator('[name=agreed]').all()) await box.check();
  await page.getByRole('button', { name }).first().click();
  return (await page.getByRole('alert').allTextContents()).join();
}

test('No form of a sale replaces or confirms what the officer has not seen', async () => {
  const village = await found(server, 'cocoa', 2);
  const { by, members, supplierId } = village;
  const [coordinator, treasurer] = await signIn(server, village, [by.coordinator, by.treasurer]);
  const saleId = await openCocoa(village);
  const url = `${server.url}/cocoa/sales/${saleId}`;
  const goods = { grade: 'ordinary', quantity: kg(100) };
  for (const { by: member, enterpriseId } of members)
    await member.does('promiseToSell', { saleId, enterpriseId, promised: [goods] });

  await step('prices and an offer that were entered meanwhile are named', async () => {
    const [verifier] = await signIn(server, village, [by.verifier]);
    await open(verifier, url);
    await open(coordinator, url);
    await contractCocoa(village, saleId);
    const prices = { 'fermented (': '2.5', 'ordinary (': '2.5' };
    expect(await submit(verifier, 'Save prices', prices)).toContain('Somebody entered 2.00 ETB (fermented)');
    expect(await submit(verifier, 'Save prices')).toBe('');
    await coordinator.getByLabel('Buyer').first().selectOption({ label: 'Seed Union' });
    const dates = { 'Last day for deliveries': '2026-03-01', 'Valid until': '2026-02-01' };
    expect(await submit(coordinator, 'Add offer', { ...prices, ...dates })).toContain('Somebody entered 3.00 ETB');
  });

  async function expectQuestionForSameRow(mutation: string, label: string): Promise<void> {
    const correctRow = async (row: number, quantity: string) => {
      await open(coordinator, url);
      const link = coordinator.locator(`tr a[href*="form=${mutation}"]`, { hasText: 'Correct' }).nth(row);
      await coordinator.goto(server.url + (await link.getAttribute('href')));
      return submit(coordinator, 'Save correction', { [label]: quantity });
    };
    expect(await correctRow(0, '110')).not.toContain('still waits');
    expect(await submit(coordinator, 'Save correction')).toBe('');
    expect(await correctRow(1, '120')).not.toContain('still waits');
    expect(await correctRow(0, '120')).toMatch(/still waits for approval.*110 kg/);
    await open(coordinator, url);
    await send(coordinator, 'Withdraw');
  }

  await step('a second correction of a promise or a delivery names the one that waits', async () => {
    await expectQuestionForSameRow('correctSalePromise', 'Quantity');
    for (const { enterpriseId } of members) {
      const delivery = { saleId, enterpriseId, ...goods, weighedAt: '2026-01-05T01:00:00Z', evidence };
      await by.coordinator.does('decide', verdict(await by.inspector.does('recordSaleDelivery', delivery, proposals)));
    }
    await expectQuestionForSameRow('recordSaleDelivery', '(kg)');
  });

  await step('a lot keeps its result, and the form does not move on to another lot', async () => {
    const { jointSale } = await by.coordinator.ask(
      `{ jointSale(id: "${saleId}") { parts(first: 5) { nodes { deliveries { deliveryId: id } } } } }`,
    );
    for (const [index, { deliveries }] of jointSale.parts.nodes.entries())
      await by.inspector.does('sendSaleLot', { saleId, reference: `W-${index}`, deliveries });
    for (const page of [coordinator, treasurer]) await open(page, `${url}?form=recordSaleLotResult`);
    await send(coordinator, 'Save result', { Accepted: '100' });
    expect(await submit(treasurer, 'Save result', { Accepted: '90' })).toContain('no longer on this list');
    expect(await treasurer.locator('[name=lotId]').inputValue()).toBe('');
    await treasurer.locator('[name=lotId]').selectOption({ label: 'W-1, ordinary' });
    await send(coordinator, 'Save result');
    expect(await submit(treasurer, 'Save result')).toContain('your form was not saved');
    expect(await treasurer.locator('#typed').innerText()).toMatch(/Quantity\s+90/);
  });

  await step('shares that have changed are confirmed again', async () => {
    await buyerPays(server, village, 600);
    await open(treasurer, `${url}?form=shareSaleProceeds`);
    await by.coordinator.does('recordSaleCost', { saleId, what: 'Truck', amount: birr(20), supplierId, evidence });
    expect(await submit(treasurer, 'Share proceeds')).toContain('The figures have changed');
    expect(await submit(treasurer, 'Share proceeds')).toBe('');
  });
});

test('No form of a round replaces or confirms what the officer has not seen', async () => {
  const village = await found(server, 'mill', 2);
  const { by, members } = village;
  const [coordinator, treasurer] = await signIn(server, village, [by.coordinator, by.treasurer]);
  const roundId = await opened(village, (await agreed(village, millPrices)).agreementId, 1);
  const url = `${server.url}/mill/rounds/${roundId}`;
  for (const { by: member, enterpriseId } of members)
    await member.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'F1', quantity: '8' }] });
  await by.coordinator.does('changeRoundDeadline', { roundId });
  await by.coordinator.does('placeRoundOrder', { roundId });

  await step('a second correction of a basket names the one that waits', async () => {
    const correctTo = async (quantity: string) => {
      await open(coordinator, `${url}/baskets`);
      await chooseInRow(coordinator, 'Presser 0', 'Correct the basket');
      const question = await submit(coordinator, 'Save the corrected', { 'Wanted: White flour': quantity });
      expect(await submit(coordinator, 'Save the corrected')).toBe('');
      return question;
    };
    expect(await correctTo('12')).not.toContain('still waits');
    expect(await correctTo('4')).toMatch(/still waits for approval.*White flour.*12 bags/);
    await open(treasurer, url);
    await send(treasurer, 'Approve');
  });

  await step('a bill that has changed is shown before it is sent', async () => {
    await by.inspector.does('recordRoundReceipt', { roundId, lines: [] });
    await open(treasurer, `${url}/billing`);
    await by.inspector.does('recordRoundReceipt', { roundId, lines: [{ article: 'F1', quantity: '8' }] });
    expect(await submit(treasurer, 'Bill 1,350.00')).toContain('The figures have changed');
    expect(await treasurer.getByRole('button', { name: 'Bill 910.00' }).count()).toBe(1);
  });

  await step('an invoice that is due before its date gets a question', async () => {
    await open(treasurer, url);
    await treasurer.locator('[name="dueAt.end"]').fill('2026-01-01');
    expect(await submit(treasurer, 'Record invoice', { 'Invoice number': 'A-1' })).toContain('before its own date');
    expect(await submit(treasurer, 'Record invoice')).toBe('');
  });

  await step('the due date is corrected, and an outdated correction shows what was typed', async () => {
    const [secondScreen] = await signIn(server, village, [by.treasurer]);
    const openCorrection = (page: Page) => open(page, `${url}/billing`).then(() => choose(page, 'Correct'));
    for (const page of [secondScreen, treasurer]) await openCorrection(page);
    expect(await submit(treasurer, 'Save correction', { 'Due on': '2026-02-01' })).toBe('');
    expect(await submit(secondScreen, 'Save correction', { 'Invoice number': 'A-12' })).toContain('was not saved');
    expect(await secondScreen.locator('#typed').innerText()).toMatch(/A-12[^]*910/);
    await secondScreen.getByRole('link', { name: 'See how it stands now' }).click();
    expect(secondScreen.url()).toBe(url);
    await openCorrection(secondScreen);
    expect(await secondScreen.getByLabel('Due on').inputValue()).toBe('2026-02-01');
  });
});
