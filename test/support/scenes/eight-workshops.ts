import { Client, proposals, verdict } from '../harness/client';
import type { SpawnedServer } from '../harness/spawned-server';
import { evidence, type Village } from './village';
import { personOf } from './workshop';

const association = 'joiners';
const scopes = ['COMMIT', 'BOOK', 'PLEDGE', 'VOTE'];

async function createAssociation(server: SpawnedServer) {
  const operator = await Client.of(server, 'operator', association);
  await operator.does('createAssociation', {
    associationId: association,
    name: 'Joiners',
    currency: 'EUR',
    timeZone: 'Europe/Lisbon',
    coordinator: { name: 'Ana', login: { subject: 'ana' } },
    officers: [{ role: 'TREASURER', person: { name: 'Bruno', login: { subject: 'bruno' } } }],
  });
  return {
    coordinator: await Client.of(server, 'ana', association),
    treasurer: await Client.of(server, 'bruno', association),
  };
}

/** An association with the default rules. Its two officers act for the first two of its eight workshops. */
export async function eightWorkshops(server: SpawnedServer) {
  const by = await createAssociation(server);
  const { coordinator, treasurer } = by;
  const cluster = { name: 'Joiners', sector: 'Furniture', territory: 'Paredes', stage: 'UNDERPERFORMING' };
  const { clusterId } = await coordinator.does('createCluster', cluster, 'clusterId');
  const firm = (number: number) => ({
    name: `Workshop ${number}`,
    kind: 'FIRM',
    size: 'MICRO',
    clusterId,
    isMember: true,
  });
  const delegates = [coordinator, treasurer];
  for (const [place, officer] of delegates.entries()) {
    const { enterpriseId } = await coordinator.does(
      'registerEnterprise',
      { ...firm(place + 1), sector: 'Wood' },
      'enterpriseId',
    );
    const mandate = { enterpriseId, personId: await personOf(officer), scopes, evidence };
    await treasurer.does('decide', verdict(await coordinator.does('appointDelegate', mandate, proposals)));
  }
  for (const number of [3, 4, 5, 6, 7, 8]) {
    const login = { subject: `joiner${number}` };
    const delegate = { person: { name: `Joiner ${number}`, login }, scopes, evidence };
    const entered = await coordinator.does(
      'registerEnterprise',
      { ...firm(number), sector: 'Wood', delegate },
      proposals,
    );
    await treasurer.does('decide', verdict(entered, 'FOR', undefined, login));
    delegates.push(await Client.of(server, login.subject, association));
  }
  return { village: { association, by, clusterId } as Village, delegates };
}
