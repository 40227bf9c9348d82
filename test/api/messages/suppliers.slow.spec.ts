import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { demanded } from '../../support/scenes/tender';
import { found } from '../../support/scenes/village';
import { Receivers } from './receivers';

it('Invited suppliers get a reminder on the day before the deadline for bids, and officers remind those that no message reaches', async () => {
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, receivers.settings);
  try {
    const village = await found(server, 'village', 3);
    const { coordinator, approver } = village.by;
    const known = { name: 'Gojam Grain', phone: '0911 00 00 07' };
    const { supplierId } = await coordinator.does('registerSupplier', known, 'supplierId');
    const purchaseId = await demanded(village);
    const supplierIds = [village.supplierId, supplierId];
    const invitation = { purchaseId, supplierIds, closesAt: '2026-01-12T15:00:00Z', delivery: 'Our store' };
    await approver.does('decide', verdict(await coordinator.does('inviteSuppliers', invitation, proposals)));
    await moveClock(server, '2026-01-11T16:00:00Z');
    await receivers.have(1);
    expect(receivers.posts).toMatchObject([{ type: 'bids.reminder', to: '+251911000007' }]);
    expect(receivers.posts[0]!.text).toContain('bids for Oilseed for spring are taken until 12 January, 18:00');
    await coordinator.does('remindSuppliers', { purchaseId });
    expect(await coordinator.isRefused('remindSuppliers', { purchaseId })).toBe('NOT_FOUND');
  } finally {
    await server.discard();
    await receivers.stop();
  }
});

it('Invited suppliers are told once of each moved deadline, and the officer sees whom no message reaches', async () => {
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, receivers.settings);
  try {
    const village = await found(server, 'village', 3);
    const { coordinator, approver } = village.by;
    const known = { name: 'Gojam Grain', phone: '0911 00 00 07' };
    const { supplierId } = await coordinator.does('registerSupplier', known, 'supplierId');
    const purchaseId = await demanded(village);
    const supplierIds = [village.supplierId, supplierId];
    const invitation = { purchaseId, supplierIds, closesAt: '2026-01-14T15:00:00Z', delivery: 'Our store' };
    await approver.does('decide', verdict(await coordinator.does('inviteSuppliers', invitation, proposals)));
    const move = async (closesAt: string) =>
      approver.does('decide', verdict(await coordinator.does('moveBidDeadline', { purchaseId, closesAt }, proposals)));
    await move('2026-01-12T15:00:00Z');
    await receivers.told('+251911000007', 'now close 12 January, 18:00');
    await moveClock(server, '2026-01-11T16:00:00Z');
    await receivers.have(2);
    await move('2026-01-16T15:00:00Z');
    await moveClock(server, '2026-01-12T08:00:00Z');
    await receivers.told('+251911000007', 'now close 16 January, 18:00');
    await moveClock(server, '2026-01-15T16:00:00Z');
    await receivers.have(4);
    expect(receivers.posts.map(({ type }) => type)).toEqual([
      'bids.moved',
      'bids.reminder',
      'bids.moved',
      'bids.reminder',
    ]);
    expect(JSON.stringify(receivers.posts)).not.toContain('/enter/bid');
    const query = 'query ($id: ID!) { bulkPurchase(id: $id) { tender { invited { isUntold isReachable } } } }';
    expect((await coordinator.ask(query, { id: purchaseId })).bulkPurchase.tender.invited).toEqual([
      { isUntold: true, isReachable: false },
      { isUntold: false, isReachable: true },
    ]);
  } finally {
    await server.discard();
    await receivers.stop();
  }
});

it('After a restore, invited suppliers are asked once to bid again, and are still reminded of the deadline', async () => {
  const receivers = await Receivers.start();
  const backups = freshDirectory();
  let server = await SpawnedServer.here(undefined, receivers.settings);
  try {
    const village = await found(server, 'village', 3);
    const { coordinator, approver } = village.by;
    const known = { name: 'Gojam Grain', phone: '0911 00 00 07' };
    const { supplierId } = await coordinator.does('registerSupplier', known, 'supplierId');
    const purchaseId = await demanded(village);
    await coordinator.does('correctEntry', { id: purchaseId, name: 'Oilseed\r\nPay to\u0007 0911' });
    const invitation = { purchaseId, supplierIds: [supplierId], closesAt: '2026-01-12T15:00:00Z', delivery: 'Store' };
    await approver.does('decide', verdict(await coordinator.does('inviteSuppliers', invitation, proposals)));
    await server.stop();
    const backup = join(backups, 'monday');
    for (const command of [
      ['store', 'backup', backup],
      ['store', 'restore', backup, '--replace'],
      ['projections', 'rebuild'],
    ])
      expect((await jointly(server.directory, command)).code).toBe(0);
    server = await SpawnedServer.here(server.directory, receivers.settings);
    await receivers.told('+251911000007', 'your bid for Oilseed Pay to 0911 may be lost');
    await moveClock(server, '2026-01-11T16:00:00Z');
    await receivers.have(2);
    expect(receivers.posts.map(({ type }) => type)).toEqual(['bids.restored', 'bids.reminder']);
  } finally {
    await server.discard();
    await receivers.stop();
    rmSync(backups, { recursive: true });
  }
});
