import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { cheeseDelivered } from '../../support/scenes/cheese';
import { birr, evidence, found } from '../../support/scenes/village';
import { isReachedBy, Receivers } from './receivers';

test('A member is told why its notice of payment was dismissed', async () => {
  const phone = '+251911000001';
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, receivers.settings);
  afterTest(async () => {
    await server.discard();
    await receivers.stop();
  });
  const village = await found(server, 'village', 2);
  const { by: delegate, personId } = village.members[0]!;
  const purchaseId = await cheeseDelivered(server, village);
  const invoice = { purchaseId, supplierId: village.supplierId, number: 'D-1', evidence };
  await village.by.treasurer.does('recordInvoice', { ...invoice, lines: [{ kind: 'GOODS', amount: birr(80) }] });
  await moveClock(server, '2026-03-01T08:00:00.000Z');
  const [{ id: itemId }] = (await delegate.ask('{ myObligations { id } }')).myObligations;
  const paid = { amount: birr(10), paidAt: '2026-02-28T08:00:00Z', through: 'BANK', evidence };
  await delegate.does('reportPayment', { itemId, ...paid });
  await village.by.treasurer.doesApproved('dismissPaymentNotice', { itemId, reason: 'It is for another bank' });
  await isReachedBy(village, personId, { phone });
  await moveClock(server, '2026-03-02T09:00:00.000Z');
  await receivers.told(phone, 'The reason: It is for another bank.');
});
