import { Client } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { evidence, found, type Village } from '../support/scenes/village';

describe('A mutation that is refused at one of its steps', () => {
  let server: SpawnedServer;
  let village: Village;
  beforeAll(async () => {
    server = await SpawnedServer.here();
    village = await found(server, 'village', 1);
  });
  afterAll(() => server.discard());

  const firm = (over: object) => ({
    name: 'Press of Hawi',
    registrationNumber: 'ET-7',
    kind: 'FIRM',
    size: 'MICRO',
    sector: 'Oil',
    clusterId: village.clusterId,
    isMember: true,
    ...over,
  });

  it('registers no enterprise if its delegate’s signed paper is missing', async () => {
    const { coordinator } = village.by;
    const count = async () =>
      (await coordinator.ask('{ enterprises(first: 10) { totalCount } }')).enterprises.totalCount;
    const delegate = { person: { name: 'Hawi' }, scopes: ['COMMIT'] };
    expect(await coordinator.isRefused('registerEnterprise', firm({ delegate }))).toBe('EVIDENCE_NEEDED');
    expect(await count()).toBe(1);
    await coordinator.does('registerEnterprise', firm({ delegate: { ...delegate, evidence } }));
    expect(await count()).toBe(2);
  });

  it('registers no person if the association can’t be founded', async () => {
    const operator = await Client.of(server, 'operator', 'adama');
    const founding = (currency: string, idempotencyKey: string) => ({
      associationId: 'adama',
      name: 'Adama',
      currency,
      timeZone: 'Africa/Addis_Ababa',
      idempotencyKey,
      coordinator: { name: 'Almaz', login: { subject: 'almaz' } },
      officers: [{ role: 'TREASURER', person: { name: 'Bekele', login: { subject: 'bekele' } } }],
    });
    expect(await operator.isRefused('createAssociation', founding('XXX', 'first'))).toBe('UNKNOWN_CURRENCY');
    // Had they been entered, their logins would be taken.
    const founded = await operator.does('createAssociation', founding('ETB', 'second'), 'proposals { id }');
    expect(founded['proposals']).toEqual([]);
  });
});
