import { FlourPurchase, orders } from '../../docs/flour-purchase';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { found } from '../../support/scenes/village';

test('A quarter in which members only paid keeps its savings when a payment is reversed later', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  await village.by.coordinator.doesApproved('changeRules', { paymentDueDays: 90 });
  const flour = await FlourPurchase.billed(server, village);
  await flour.balances();
  await moveClock(server, '2026-04-02T08:00:00Z');
  await flour.recordCreditNote(60);
  const debts = await flour.balances();
  for (const [index, { name }] of orders.entries()) await flour.pay(name, debts[index]!, '2026-04-02T07:00:00Z');
  await moveClock(server, '2026-07-02T08:00:00Z');
  const query = '{ quarterTotals(at: "2026-05-01T00:00:00Z") { takingPart saved { amount } } }';
  expect((await flour.ask(query)).quarterTotals).toEqual({ takingPart: 3, saved: { amount: '60.00' } });

  const { accountItems } = await flour.ask(
    `{ accountItems(first: 9, partyId: "${flour.idOf('Alder')}") { nodes { id kind } } }`,
  );
  const payment = accountItems.nodes.find(({ kind }: { kind: string }) => kind === 'PAYMENT_IN');
  await village.by.treasurer.doesApproved('reverseItem', { itemId: payment.id, reason: 'The cheque bounced.' });
  expect((await flour.ask(query)).quarterTotals).toEqual({ takingPart: 2, saved: { amount: '60.00' } });
});
