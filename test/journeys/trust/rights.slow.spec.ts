import { Client, moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { found, type Village } from '../../support/scenes/village';
import { pressInService, slot } from '../../support/scenes/workshop';

let server: SpawnedServer;
let village: Village;

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 2);
});
afterAll(() => server.discard());

it('A person signs out everywhere: earlier tokens are refused, and a new one works at once', async () => {
  const { by, personId, login } = village.members[0]!;
  const input = { personId, idempotencyKey: 'once' };
  expect(await by.does('signOutEverywhere', input, 'person { id }')).toMatchObject({ person: { id: personId } });
  const refused = { errors: [{ extensions: { code: 'UNAUTHENTICATED' } }] };
  expect((await by.send('{ association { name } }')).body).toMatchObject(refused);
  await expect(by.does('giveOwnSignInCode', {})).rejects.toThrow('UNAUTHENTICATED');
  const again = await Client.of(server, login.subject, 'village');
  await again.does('signOutEverywhere', input);
  expect(await again.ask('{ association { name } }')).toEqual({ association: { name: 'Village' } });
});

it('A query with the consistency token of createAssociation succeeds straight after the association is created', async () => {
  const operator = await Client.of(server, 'operator', 'town');
  const { consistencyToken } = await operator.does('createAssociation', {
    ...{ associationId: 'town', name: 'Town', currency: 'ETB', timeZone: 'Africa/Addis_Ababa' },
    coordinator: { name: 'Almaz', login: { subject: 'almaz@town' } },
    officers: [{ role: 'TREASURER', person: { name: 'Baraka', login: { subject: 'baraka@town' } } }],
  });
  const coordinator = await Client.of(server, 'almaz@town', 'town');
  const query = '{ bankRows(text: "Date;Text;Received\\n2026-01-04;Seed;100.00") { certainty } }';
  expect(await coordinator.ask(query, {}, consistencyToken)).toEqual({ bankRows: [{ certainty: 'UNKNOWN' }] });
});

it('A member can’t open a training’s signed attendance list, nor cite it as its own evidence', async () => {
  const { coordinator } = village.by;
  const uploaded = await fetch(`${server.url}/evidence`, {
    method: 'POST',
    headers: {
      authorization: `Bearer ${await server.token('coordinator@village')}`,
      'content-type': 'application/pdf',
    },
    body: '%PDF-1.7 signed',
  });
  const evidence = await uploaded.json();
  await coordinator.does('recordTraining', {
    ...{ clusterId: village.clusterId, topic: 'Storage', place: 'Store', heldAt: '2026-01-02T00:00:00Z' },
    enterpriseIds: village.members.map(({ enterpriseId }) => enterpriseId),
    evidence,
  });
  const query = 'query ($id: ID!) { cluster(id: $id) { trainings { evidence { path } } } }';
  const pathFor = async (who: Client) =>
    (await who.ask(query, { id: village.clusterId })).cluster.trainings[0].evidence.path;
  expect([await pathFor(coordinator), await pathFor(village.members[1]!.by)]).toEqual([expect.any(String), null]);
  const { by: member, enterpriseId } = village.members[1]!;
  const assetId = await pressInService(village);
  const booked = await member.does(
    'requestBooking',
    { assetId, enterpriseId, ...slot(6, '09:00', '11:00') },
    'bookingId',
  );
  await moveClock(server, '2026-01-06T12:00:00.000Z');
  const claim = { enterpriseId, lineId: booked['bookingId'], reason: 'OTHER', statement: 'I came.', evidence };
  expect(await member.isRefused('openDispute', claim)).toBe('NOT_PERMITTED');
});

it.each(['hawi,bekele@example.org', 'Hawi bekele@example.org'])(
  'registerSupplier refuses the e-mail address %s',
  async (email) => {
    const { userErrors } = await village.by.coordinator.say('registerSupplier', { name: 'Gojam Grain', email });
    expect(userErrors).toMatchObject([{ code: 'INVALID_INPUT', path: 'email' }]);
  },
);
