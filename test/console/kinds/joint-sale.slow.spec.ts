import { zipObject } from 'es-toolkit';
import { caughtUp } from '../../support/harness/caught-up';
import { eventually, moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { confirmColumns, openTask, send, signIn, type Page } from '../driver';
import { mend, rowOf } from './mend';

test('A joint sale goes from its opening to the members’ payout, using only the console', async () => {
  let sale: string;
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { coordinator, approver, verifier, inspector, treasurer, cashier } = village.by;
  const officers = { coordinator, approver, verifier, inspector, treasurer, cashier };
  const people = [...Object.values(officers), ...village.members.map(({ by }) => by)];
  const pages = await signIn(server, village, people);
  const staff = zipObject(Object.keys(officers) as (keyof typeof officers)[], pages);
  const members = pages.slice(Object.keys(officers).length);

  const at = (page: Page): Promise<unknown> => page.goto(`${server.url}${sale}`);

  /** The fields of a rate. */
  const rate = (value: string) => ({ '1 EUR costs, ETB': value, 'Where the rate is from': 'National Bank' });

  await step('is opened, and every member is asked to promise', async () => {
    const { coordinator } = staff;
    await coordinator.goto(`${server.url}/village/sales/new?way=offers`);
    await send(coordinator, 'Create sale', {
      Name: 'Cocoa',
      'Unit, such as': 'kg',
      Product: 'Beans',
      'Grade 1': 'fermented',
      'Target quantity': '1,000',
      'Source of the price for selling alone': 'Two named traders',
    });
    sale = new URL(coordinator.url()).pathname;
    for (const [place, page] of members.entries()) {
      await openTask(page, 'Cocoa');
      await send(page, `Promise this for Presser ${place}`, { 'Quantity (kg)': '400' });
    }
  });

  await step('has its offers compared with selling alone, and one of them approved by a second person', async () => {
    const { coordinator, verifier, approver } = staff;
    await at(verifier);
    await send(verifier, 'Save prices', { 'fermented (ETB per kg)': '2' });
    await at(coordinator);
    const until = { 'Last day for deliveries': '2026-03-01', 'Valid until': '2026-02-01' };
    await coordinator.getByLabel('Buyer').first().selectOption({ label: 'Seed Union' });
    await send(coordinator, 'EUR', until);
    expect(await coordinator.getByLabel('Valid until').inputValue()).toBe('2026-02-01');
    const offer = { 'fermented (EUR per kg)': '0.03' };
    await send(coordinator, 'Add offer', { ...offer, ...rate('100'), 'Date of the rate': '2026-01-02' });
    const shown = await coordinator.getByRole('row').filter({ hasText: 'Seed Union' }).innerText();
    expect(shown).toContain('2,400.00');
    expect(shown).toContain('1 EUR = 100 ETB, National Bank');
    await send(coordinator, 'Propose this buyer', { Why: 'It pays most.' });
    await at(approver);
    await send(approver, 'Approve');
  });

  await step('is weighed and graded, sent to the buyer, and judged by it', async () => {
    const { coordinator, inspector, treasurer } = staff;
    for (const [place, page] of members.entries()) {
      await at(inspector);
      await inspector.getByLabel('Member').selectOption({ label: `Presser ${place}` });
      await send(inspector, 'Record delivery', { 'Weight (kg)': '400' });
      await openTask(page, 'Cocoa');
      await send(page, 'Approve');
    }
    await at(coordinator);
    await send(coordinator, 'Mark lot as sent', { 'Waybill number': '16' });
    await send(coordinator, 'Withdraw this lot');
    await send(coordinator, 'Mark lot as sent', { 'Waybill number': '17' });
    await at(treasurer);
    await send(treasurer, 'Save result', { 'Accepted (kg)': '800', ...rate('110') });
    const lot = rowOf(treasurer, 'Lots', /fermented[^]*800 kg[^]*800 kg/);
    expect(await lot.innerText()).toContain('2,640.00');
    expect(await mend(treasurer, lot, 'Correct the result', rate('100'))).toEqual([]);
    expect(await lot.innerText()).toContain('2,400.00');
  });

  await step('has a cost, which is corrected and then removed', async () => {
    const { treasurer } = staff;
    await at(treasurer);
    await send(treasurer, 'Add cost', { 'What for': 'Transport', ETB: '500' });
    const cost = rowOf(treasurer, 'Selling costs', 'Transport');
    expect(await cost.innerText()).toContain('500.00');
    await mend(treasurer, cost, 'Correct', { ETB: '50' });
    expect(await cost.innerText()).toMatch(/\D50\.00/);
    await mend(treasurer, cost, 'Withdraw');
    expect(await cost.count()).toBe(0);
  });

  await step('is paid by the buyer, shared out, and paid to its members', async () => {
    const { cashier, treasurer, verifier } = staff;
    await moveClock(server, '2026-03-02T08:00:00Z');
    // The account learns what the buyer owes a moment after the sale does.
    await caughtUp(server);
    await cashier.goto(`${server.url}/village/money/bank`);
    await cashier.getByLabel('Paste').fill('2 March 2026\t2400\tSEED UNION');
    await cashier.getByRole('button', { name: 'Preview' }).click();
    await confirmColumns(cashier);
    await send(cashier, 'Enter 1 payment');
    await treasurer.goto(`${server.url}/village/money/confirm`);
    await send(treasurer, 'Approve selected');
    await at(treasurer);
    await send(treasurer, 'Share proceeds');
    expect(await treasurer.getByRole('main').innerText()).not.toContain('has to approve it');
    const payment = cashier.getByRole('link', { name: 'Record payment' });
    for (const _ of members) {
      await eventually(
        () => cashier.goto(`${server.url}/village/money/pay`).then(() => payment.count()),
        (count) => count > 0,
      );
      await payment.first().click();
      await send(cashier, 'Record payment', { Reference: 'Cocoa' });
    }
    await treasurer.goto(`${server.url}/village/money/confirm`);
    await send(treasurer, 'Approve selected');
    await at(members[0]!);
    await members[0]!.getByRole('heading', { name: 'Credited to you so far' }).waitFor();
    expect(await members[0]!.locator('.figure b').first().innerText()).toBe('1,200.00');
    await at(verifier);
    await send(verifier, 'Approve');
    expect(await verifier.locator('.steps .done').count()).toBe(4);
  });
});
