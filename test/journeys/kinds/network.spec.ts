import { Client, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { birr, evidence, found, kg, opening, type Village } from '../../support/scenes/village';

describe('Networks of members', () => {
  let server: SpawnedServer;
  let village: Village;
  beforeAll(async () => {
    server = await SpawnedServer.here();
    village = await found(server, 'village', 3);
  });
  afterAll(() => server.discard());

  it('let an elected leader request goods for the members of that network only', async () => {
    const { coordinator } = village.by;
    const formed = async (name: string, parentId?: string) =>
      (await coordinator.does('formNetwork', { name, parentId }, 'networkId')).networkId as string;
    const territory = await formed('Bonanza');
    const cocoa = await formed('Cocoa', territory);
    const coffee = await formed('Coffee', territory);
    const [first, second, third] = village.members.map(({ enterpriseId }) => enterpriseId);
    const joins = (networkId: string, enterpriseId: string | undefined) =>
      coordinator.does('joinNetwork', { networkId, enterpriseId, evidence });
    for (const family of [first, second]) await joins(cocoa, family);
    for (const family of [second, third]) await joins(coffee, family);

    const person = { name: 'Rosario', login: { subject: 'leader@village' } };
    const { personId } = await coordinator.does('registerPerson', { person }, 'personId');
    const elected = {
      networkId: cocoa,
      personId,
      scopes: ['COMMIT'],
      most: birr(5_000),
      end: '2027-01-01T00:00:00Z',
    };
    const election = await coordinator.does(
      'electLeader',
      { ...elected, evidence },
      'proposals { id network { name } person { name } }',
    );
    expect(election['proposals']).toMatchObject([{ network: { name: 'Cocoa' }, person: { name: 'Rosario' } }]);
    await village.by.treasurer.does('decide', verdict(election, 'FOR', undefined, { subject: 'leader@village' }));

    const { purchaseId } = await coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
    await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds: [first, second, third] });
    const leader = await Client.of(server, 'leader@village', 'village');
    const wants = (enterpriseId: string | undefined) => ({
      purchaseId,
      enterpriseId,
      quantity: kg(300),
      termsVersion: 1,
    });
    for (const family of [first, second]) await leader.does('registerDemand', wants(family));
    expect(await leader.isRefused('registerDemand', wants(third))).toBe('NO_MANDATE');

    const { networks } = await coordinator.ask(
      '{ networks(first: 10) { nodes { name members parent { name } leader { name } enterprises { name } } } }',
    );
    expect(networks.nodes).toEqual([
      { name: 'Bonanza', members: 3, parent: null, leader: null, enterprises: [] },
      {
        name: 'Cocoa',
        members: 2,
        parent: { name: 'Bonanza' },
        leader: { name: 'Rosario' },
        enterprises: [{ name: 'Presser 0' }, { name: 'Presser 1' }],
      },
      expect.objectContaining({ name: 'Coffee', members: 2, leader: null }),
    ]);
  });

  it.each<[string, string, object, string, string]>([
    ['without a name', 'formNetwork', { name: ' ' }, 'INVALID_INPUT', 'name'],
    ['within none that there is', 'formNetwork', { name: 'Far', parentId: 'network_x' }, 'NOT_FOUND', 'parentId'],
  ])('are not formed %s', async (_how, verb, input, code, path) => {
    const { userErrors } = await village.by.coordinator.say(verb, input);
    expect(userErrors).toMatchObject([{ code, path }]);
  });
});
