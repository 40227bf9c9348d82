import { FlourPurchase } from '../docs/flour-purchase';
import { moveClock, proposals, verdict } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest } from '../support/harness/story';
import { found } from '../support/scenes/village';

test('Nobody took part in a purchase that was called off after its goods were accepted by mistake', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { coordinator, treasurer, inspector } = village.by;
  const flour = await FlourPurchase.billed(server, village);
  const readTotal = async () =>
    (await flour.ask('{ results { total { actions saved { amount } participants { k } } } }')).results.total;
  expect(await readTotal()).toEqual({ actions: 1, saved: { amount: '150.00' }, participants: { k: 3 } });
  await moveClock(server, '2026-04-02T08:00:00Z');
  const readQuarter = () => flour.ask('{ quarterTotals(at: "2026-02-01T00:00:00Z") { saved { amount } } }');

  const { bulkPurchases } = await flour.ask(
    '{ bulkPurchases(first: 1) { nodes { id invoices { id } deliveries { id } } } }',
  );
  const [{ id: purchaseId, invoices, deliveries }] = bulkPurchases.nodes;
  const reason = 'These goods were for another purchase.';
  const steps = [
    [treasurer, 'voidInvoice', { invoiceId: invoices[0].id }],
    [inspector, 'withdrawInspection', { deliveryId: deliveries[0].id }],
    [coordinator, 'cancelBulkPurchase', { purchaseId }],
  ] as const;
  for (const [officer, mutation, ids] of steps) {
    const answer = await officer.does(mutation, { ...ids, reason }, proposals);
    const approver = officer === treasurer ? coordinator : treasurer;
    if (answer['proposals'].length > 0) await approver.does('decide', verdict(answer));
  }
  expect(await readTotal()).toEqual({ actions: 0, saved: { amount: '0.00' }, participants: { k: 0 } });
  // What a finished quarter has recorded never changes.
  expect(await readQuarter()).toEqual({ quarterTotals: { saved: { amount: '150.00' } } });
});
