import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { choose, openTask, paper, send, signIn, type Page } from '../driver';
import { mend, rowOf } from './mend';

test('Officers correct and withdraw a joint sale’s promises, prices and deliveries in the console', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { by } = village;
  const [coordinator, approver, verifier, treasurer, first, second] = (await signIn(server, village, [
    by.coordinator,
    by.approver,
    by.verifier,
    by.treasurer,
    ...village.members.slice(0, 2).map((member) => member.by),
  ])) as [Page, Page, Page, Page, Page, Page];
  const terms = {
    target: { value: '120', unit: 'chair' },
    grades: ['plain', 'carved'],
    priceAlone: 'Two shops',
    advance: '0.5',
  };
  const item = { name: 'Chairs', unit: 'chair', unitDecimals: 0 };
  const { saleId } = await by.coordinator.does(
    'openJointSale',
    { clusterId: village.clusterId, title: 'Chairs', item, terms },
    'saleId',
  );
  const at = async (page: Page) => (await page.goto(`${server.url}/village/sales/${saleId}`), page);
  const approve = async (page = approver) => send(await at(page), 'Approve');
  const corrects = async (
    page: Page,
    table: string,
    text: string,
    fields: Parameters<typeof mend>[3],
    title = 'Correct',
  ) => expect(await mend(await at(page), rowOf(page, table, text), title, fields)).toEqual([]);
  const shown = async (table: string, text: string) => rowOf(await at(coordinator), table, text).innerText();

  /** Returns what the page asks. */
  async function deliversAgain(member: string, quantity: string): Promise<string> {
    const form = (await at(coordinator)).locator('form', { hasText: 'Record delivery' });
    if ((await form.count()) === 0) await coordinator.getByRole('link', { name: 'Record a member’s delivery' }).click();
    await form.getByLabel('Member').selectOption({ label: member });
    await form.getByLabel('Quantity (chair)').fill(quantity);
    await form.locator('input[type=file]').first().setInputFiles(paper);
    await form.getByRole('button', { name: 'Record delivery' }).click();
    return coordinator.getByRole('alert').innerText();
  }

  await step('the very first promise can be recorded from paper', async () => {
    await (await at(coordinator)).getByRole('link', { name: 'Record a promise from paper' }).click();
    const member = coordinator.locator('select[name=enterpriseId]');
    expect(await member.inputValue()).toBe('');
    await member.selectOption({ label: 'Presser 0' });
    await send(coordinator, 'Record promise', { 'Quantity (chair)': '3' });
    expect(await (await at(approver)).getByRole('main').innerText()).toMatch(/Presser 0[^]*3 chair/);
  });

  await step('a promise above the target is asked about once, and its correction is not', async () => {
    await (await at(first)).getByLabel('Quantity (chair)').first().fill('400');
    await first.getByRole('button', { name: 'Promise this' }).click();
    expect(await first.getByRole('alert').innerText()).toContain('the target of the whole sale is 120');
    await first.getByLabel('Yes, this quantity is right').check();
    await send(first, 'Promise this for Presser 0');
    await first.getByLabel('Quantity (chair)').first().fill('40');
    await first
      .getByRole('button', { name: /Presser 0$/ })
      .first()
      .click();
    expect(await first.getByRole('alert').count()).toBe(0);
    await send(await at(second), 'Promise this for Presser 1', { 'Quantity (chair)': '70' });
  });

  await step('a promise is recorded from paper, and withdrawn again', async () => {
    await send(await at(coordinator), 'Record promise', { 'Quantity (chair)': '5' });
    await approve();
    expect(await shown('Members', 'Presser 2')).toMatch(/\b5 chair/);
    await corrects(coordinator, 'Members', 'Presser 2', { 'Quantity (chair)': '' }, 'Correct the promise');
    await approve();
  });

  await step('an offer replaces the contract that waits, and gate prices are marked', async () => {
    await send(await at(verifier), 'Save prices', { 'plain (ETB': '80', 'carved (ETB': '90' });
    await (await at(coordinator)).getByLabel('Buyer').first().selectOption({ label: 'Seed Union' });
    const dates = { 'Last day for deliveries': '2026-03-01', 'Valid until': '2026-02-01' };
    await send(coordinator, 'Add offer', { 'plain (ETB': '110', 'carved (ETB': '120', ...dates });
    await send(coordinator, 'Propose this buyer', { Why: 'It pays most.' });
    await corrects(coordinator, 'Offers', 'Seed Union', { 'plain (ETB': '100' });
    await approve();
    await corrects(verifier, 'Offers', 'alone', { 'plain (ETB': '85' });
    expect(await shown('Offers', 'Contract')).toContain('100.00');
    expect(await shown('Offers', 'alone')).toMatch(/Corrected after an offer[^]*85\.00/);
  });

  await step('a promise that was left out of the contract is added, and removed again', async () => {
    await send(await at(coordinator), 'Record promise', { 'Quantity (chair)': '5' });
    await approve();
    expect(await shown('Members', 'Presser 2')).toMatch(/\b5 chair/);
    await corrects(coordinator, 'Members', 'Presser 2', { 'Quantity (chair)': '' }, 'Correct the promise');
    await approve();
  });

  await step('a binding promise is corrected, and the last day moves', async () => {
    await corrects(coordinator, 'Members', 'Presser 1', { 'Quantity (chair)': '7' }, 'Correct the promise');
    await approve();
    expect(await shown('Members', 'Presser 1')).toMatch(/\b7 chair/);
    await corrects(coordinator, 'Offers', 'Contract', { 'Last day': '2026-02-20' }, 'Move date');
    expect(await (await at(approver)).getByRole('main').innerText()).toContain('Move the last day');
    await approve();
    await openTask(first, 'Answer the new day');
    await send(first, 'Promise to deliver by this day');
    await send(await at(second), 'Withdraw the rest of the promise');
    expect(await shown('Members', 'Presser 1')).toContain('Withdrawn');
  });

  await step('a delivery that was sent gets its right weight and member', async () => {
    await send(await at(coordinator), 'Record delivery', { 'Quantity (chair)': '40' });
    expect(await deliversAgain('Presser 0', '40')).toContain('This may be recorded already: 40 chair');
    await approve(first);
    await send(await at(coordinator), 'Mark lot as sent', { 'Waybill number': '16' });
    await corrects(coordinator, 'Lots', '16', { 'Waybill number': '17' });
    await corrects(coordinator, 'Deliveries', 'Presser 0', { Member: { label: 'Presser 2' }, 'Quantity (chair)': '4' });
    await approve();
    expect(await shown('Deliveries', 'Presser 2')).toMatch(/17[^]*200\.00[^]*4 chair/);
    expect(await shown('Lots', '17')).toMatch(/\b4 chair/);
  });

  await step('the same delivery is asked about', async () => {
    expect(await deliversAgain('Presser 2', '4')).toContain('This may be recorded already: 4 chair');
  });

  await step('a corrected price shows the new totals, and an officer who did not send the lot bills it', async () => {
    await send(await at(treasurer), 'Save result');
    await choose(await at(coordinator), 'Correct', rowOf(coordinator, 'Offers', 'valid until'));
    const form = coordinator.locator('main form');
    await form.getByLabel('plain (ETB').fill('105');
    await form.getByRole('button').last().click();
    expect(await coordinator.getByRole('main').innerText()).toMatch(/billed 420\.00.ETB in place of 400\.00.*210\.00/);
    for (const box of await form.locator('input[name=agreed]').all()) await box.check();
    await form.getByRole('button').last().click();
    expect(await (await at(approver)).getByRole('main').innerText()).toMatch(/Billed for the lots[^]*420\.00/);
    await approve();
    expect(await shown('Deliveries', 'Presser 2')).toContain('210.00');
    expect(await shown('Lots', '17')).toContain('Waits to be billed');
    await send(await at(treasurer), 'Save result');
    expect(await shown('Lots', '17')).toContain('420.00');
  });

  await step('a result and a waybill are corrected, and the result is withdrawn', async () => {
    await corrects(treasurer, 'Lots', '17', { Accepted: '3' }, 'Correct the result');
    await corrects(coordinator, 'Lots', '17', { 'Waybill number': '18' }, 'Edit waybill number');
    expect(await shown('Lots', '18')).toContain('315.00');
    await corrects(treasurer, 'Lots', '18', {}, 'Withdraw the result');
    expect(await shown('Lots', '18')).not.toContain('315.00');
  });

  await step('a delivery is withdrawn, and its member is excused', async () => {
    await corrects(coordinator, 'Deliveries', 'Presser 2', {}, 'Withdraw');
    await approve();
    expect(await (await at(coordinator)).getByRole('table', { name: 'Lots', includeHidden: true }).count()).toBe(0);
    const row = rowOf(coordinator, 'Members', 'Presser 0');
    await choose(coordinator, 'Excuse', row);
    await coordinator.getByLabel('Theft, fire or war').check();
    await send(coordinator, 'Excuse this member');
    await approve();
    expect(await shown('Members', 'Presser 0')).toMatch(/excused/i);
  });
});
