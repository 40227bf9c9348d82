import { caughtUp } from '../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest } from '../support/harness/story';
import { cheeseDelivered } from '../support/scenes/cheese';
import { evidence, found } from '../support/scenes/village';

test('Participation counts an idle member that left in the period, and no joined duplicate', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { coordinator, treasurer } = village.by;
  await coordinator.does('registerEnterprises', { members: [{ name: 'Idle' }, { name: 'Twice' }], evidence });
  const { enterprises } = await coordinator.ask('{ enterprises(first: 5) { nodes { id name } } }');
  const findId = (name: string) => enterprises.nodes.find((entry: { name: string }) => entry.name === name).id;
  const approve = async (mutation: string, input: object) =>
    treasurer.does('decide', verdict(await coordinator.does(mutation, input, proposals)));
  const purchaseId = await cheeseDelivered(server, village);
  await moveClock(server, '2026-03-20T08:00:00.000Z');
  await approve('joinEntries', { duplicateId: findId('Twice'), originalId: findId('Idle') });
  await approve('endMembership', { enterpriseId: findId('Idle'), reason: 'It moves away.' });
  await moveClock(server, '2026-05-02T08:00:00.000Z');
  await caughtUp(server);

  const row = '{ participants { k n } }';
  const { results, bulkPurchase } = await coordinator.ask(`{
    results(periodStartsAt: "2025-12-31T21:00:00Z", periodEndsAt: "2026-04-30T21:00:00Z") {
      total ${row} byKind ${row} byMonth ${row} byMember ${row} tookPart { n }
    }
    bulkPurchase(id: "${purchaseId}") { results ${row} }
  }`);
  const twoOfThree = { participants: { k: 2, n: 3 } };
  expect(results).toMatchObject({ total: twoOfThree, byKind: [twoOfThree], tookPart: { n: 3 } });
  expect(results.byMonth).toMatchObject([3, 3, 3, 2].map((n) => ({ participants: { n } })));
  expect(results.byMember).toHaveLength(3);
  expect(bulkPurchase.results).toEqual(twoOfThree);
});
