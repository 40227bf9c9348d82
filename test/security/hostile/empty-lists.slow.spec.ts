import type { Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { castFor } from '../permissions/cast';
import type { Named } from '../permissions/samples';
import { opened } from '../../support/scenes/mill';
import { mutationsWithEmptyList, queriesWithEmptyList } from './empty-lists';

const requestsAbout = (named: Named) => [...queriesWithEmptyList(named), ...mutationsWithEmptyList(named)];

let keys = 0;

/** Sends each request as each person. A request that the schema rejects has not tried its list, so it is a fault too. */
async function findFaults(requests: ReturnType<typeof requestsAbout>, people: readonly Client[]): Promise<string[]> {
  const faults = new Set<string>();
  for (const client of people)
    for (const { name, query } of requests) {
      const { body } = await client.inTurn(query.replace('KEY', `empty-${keys++}`));
      if (/"(INTERNAL|GRAPHQL_\w+)"/.test(JSON.stringify(body))) faults.add(name);
    }
  return [...faults];
}

test('Every list that is sent empty gets an answer or a clear refusal', async () => {
  const server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  afterTest(() => server.discard());
  const { village, named: cast, by } = await castFor(server, ['AUDITOR']);
  const { clusterId, supplierId, members } = village;
  const { coordinator, treasurer, inspector, agent } = village.by;
  const named = { ...cast, clusterId, supplierId, buyerId: supplierId, custodian: cast['personId']! };

  await step('is answered in all queries and mutations', async () => {
    const requests = requestsAbout(named);
    const some = ['enterPayments input.payments', 'setBaskets input.baskets.lines', 'OrderRound.basketQuote lines'];
    expect(requests.map(({ name }) => name)).toEqual(expect.arrayContaining(some));
    expect(await findFaults(requests, [coordinator, treasurer, inspector, agent, ...Object.values(by)])).toEqual([]);
  });

  await step('is answered in the later steps of a round', async () => {
    const roundId = await opened(village, cast['agreementId']!, 2);
    const [{ by: member, enterpriseId }] = members as [(typeof members)[0]];
    await member.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity: '100' }] });
    await coordinator.does('changeRoundDeadline', { roundId });
    const requests = requestsAbout({ ...named, roundId, orderRound: roundId }).filter(({ name }) => /Round/.test(name));
    expect(await findFaults(requests, [coordinator, inspector, treasurer])).toEqual([]);
  });
});
