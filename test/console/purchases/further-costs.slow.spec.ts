import { sumBy } from 'es-toolkit';
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { cheeseDelivered } from '../../support/scenes/cheese';
import { birr, evidence, found } from '../../support/scenes/village';
import { choose, send, signIn, type Page } from '../driver';
import { chooseInRow } from './correcting';

test('A purchase takes a carrier’s bills before the supplier’s invoice and after all is paid', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { by, members, supplierId } = village;
  const purchaseId = await cheeseDelivered(server, village);
  const [treasurer, coordinator] = await signIn(server, village, [by.treasurer, by.coordinator]);

  async function open(page: Page) {
    await caughtUp(server);
    await page.goto(`${server.url}/village/purchases/${purchaseId}`);
  }
  async function read() {
    await caughtUp(server);
    const { bulkPurchase, suppliers } = await by.treasurer.ask(`{
      bulkPurchase(id: "${purchaseId}") { phase }
      suppliers(first: 5) { nodes { id name } }
    }`);
    const { myObligations } = await members[0]!.by.ask('{ myObligations { open { amount } } }');
    const carrierId = suppliers.nodes.find(({ name }: { name: string }) => name === 'Quick Carts')?.id;
    return {
      phase: bulkPurchase.phase,
      owed: sumBy(myObligations, (bill: { open: { amount: string } }) => Number(bill.open.amount)),
      carrierId,
    };
  }
  async function addCost(number: string, amount: string) {
    await open(treasurer);
    await choose(treasurer, 'Add a cost');
    await treasurer.getByLabel('Billed by').selectOption({ label: 'Quick Carts' });
    await send(treasurer, 'Save', { 'Without tax': amount, 'Invoice number': number });
    await open(coordinator);
  }
  async function payAll(payeeId: string, amount: number) {
    const payments = [
      ...members.map(({ enterpriseId: id }) => ({
        party: { kind: 'MEMBER', id },
        direction: 'IN',
        amount: birr(amount / 2),
      })),
      { party: { kind: 'SUPPLIER', id: payeeId }, direction: 'OUT', amount: birr(amount) },
    ].map((payment, row) => ({ ...payment, paidAt: '2026-02-11T08:00:00Z', reference: `${amount}-${row}` }));
    await by.cashier.does('decide', verdict(await by.treasurer.does('enterPayments', { payments }, proposals)));
  }

  await step('adds the carrier, and shares its bill once that is approved', async () => {
    await open(treasurer);
    await choose(treasurer, 'Add a cost');
    await send(treasurer, 'Add supplier', { Name: 'Quick Carts' });
    await addCost('Q-1', '2');
    await coordinator.getByRole('button', { name: /^Approve/ }).click();
    expect(await read()).toMatchObject({ owed: 1 });
  });

  await step('stays open until the goods are invoiced and paid', async () => {
    await payAll((await read()).carrierId, 2);
    expect(await read()).toMatchObject({ owed: 0, phase: 'SETTLING' });
    const lines = [{ kind: 'GOODS', amount: birr(100) }];
    await by.treasurer.does('recordInvoice', { purchaseId, supplierId, number: 'D-1', lines, evidence });
    await caughtUp(server);
    await payAll(supplierId, 100);
    expect(await read()).toMatchObject({ owed: 0, phase: 'CLOSED' });
  });

  await step('bills a late cost up to the maximum price, and shows the rest to the approver', async () => {
    await addCost('Q-2', '20');
    expect(await coordinator.locator('main').innerText()).toMatch(/Above members’ maximum prices\s*12.00/);
    await coordinator.getByRole('button', { name: /^Approve/ }).click();
    expect(await read()).toMatchObject({ owed: 4 });
  });

  await step('takes the carrier’s credit note', async () => {
    await open(treasurer);
    await chooseInRow(treasurer, 'Q-2 (Quick Carts)', 'Add a credit note');
    await send(treasurer, 'Save', { 'Without tax': '16', 'Invoice number': 'Q-3' });
    await open(coordinator);
    await coordinator.getByRole('button', { name: /^Approve/ }).click();
    expect(await read()).toMatchObject({ owed: 2 });
  });
});
