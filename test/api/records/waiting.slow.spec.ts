import { caughtUp } from '../../support/harness/caught-up';
import { proposals } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { flour } from '../../support/scenes/flour';
import { found } from '../../support/scenes/village';

test('An officer’s interest in one supplier hides no other record that waits', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer', 'cashier']);
  const { coordinator, treasurer } = village.by;
  await treasurer.does('recordPartyInterest', { supplierId: village.supplierId, reason: 'My husband owns it.' });
  await coordinator.does('recordJointAction', flour(village));
  const salt = flour(village, { title: 'Salt', supplierId: undefined, partyName: 'Market' });
  const entered = await coordinator.does('recordJointAction', salt, proposals);
  await caughtUp(server);
  const waiting = await treasurer.ask('{ proposals(aboutRecords: true) { id } }');
  expect(waiting.proposals).toEqual([{ id: entered['proposals'][0].id }]);
});
