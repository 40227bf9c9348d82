import { SpawnedServer } from '../../support/harness/spawned-server';
import { found, opening } from '../../support/scenes/village';

let server: SpawnedServer;
afterAll(() => server?.discard());

it('The API gives the same goods one id across purchases, and a member’s participation in each purchase its own id', async () => {
  server = await SpawnedServer.here();
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { coordinator } = village.by;
  const opened = async (name: string) => {
    const input = { ...opening(village), item: { name, unit: 'kg', unitDecimals: 0 } };
    const { purchaseId } = await coordinator.does('openBulkPurchase', input, 'purchaseId');
    const enterpriseIds = village.members.map(({ enterpriseId }) => enterpriseId);
    await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
    const query = 'query ($id: ID!) { bulkPurchase(id: $id) { item { id } participants(first: 9) { nodes { id } } } }';
    return (await coordinator.ask(query, { id: purchaseId })).bulkPurchase;
  };
  const purchases = [await opened('Linseed'), await opened('Linseed'), await opened('Sesame')];
  const items = purchases.map(({ item }) => item.id);
  expect(items.map((id) => items.indexOf(id))).toEqual([0, 0, 2]);
  const participants = purchases.flatMap((purchase) => purchase.participants.nodes.map(({ id }: { id: string }) => id));
  expect(new Set(participants).size).toBe(6);
}, 120_000);
