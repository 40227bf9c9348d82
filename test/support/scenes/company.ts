import { eventually, moveClock, proposals, verdict } from '../harness/client';
import type { SpawnedServer } from '../harness/spawned-server';
import { evidence, type Village } from './village';

/** All members sign for one share each, and the coordinator founds the consortium. */
export async function foundCompany({ by, members }: Village, consortiumId: string): Promise<void> {
  for (const { by: delegate, enterpriseId } of members)
    await delegate.does('signStatutes', { consortiumId, enterpriseId, shares: 1, statutesVersion: 1 });
  await by.coordinator.does('foundConsortium', { consortiumId });
}

/** Registers the consortium as a legal person, with an enterprise record of its own. */
export async function registerCompany({ by, clusterId }: Village, consortiumId: string): Promise<void> {
  const { coordinator } = by;
  const company = { name: 'REOP plc', registrationNumber: 'ET-REOP', kind: 'CONSORTIUM', size: 'MICRO', sector: 'Oil' };
  const { enterpriseId } = await coordinator.does('registerEnterprise', { ...company, clusterId }, 'enterpriseId');
  await coordinator.does('registerConsortium', { consortiumId, enterpriseId, registrationNumber: 'ET-REOP', evidence });
}

/** Every founder pays for its share into the association's book. */
export async function paysShares(
  { by, members }: Village,
  amount: object,
  paidAt = '2026-01-05T08:00:00Z',
): Promise<void> {
  for (const { enterpriseId: id } of members) {
    const paid = { paidAt, direction: 'IN', amount, reference: 'Share' };
    const entered = await by.cashier.does(
      'enterPayments',
      { payments: [{ party: { kind: 'MEMBER', id }, ...paid }] },
      proposals,
    );
    await by.treasurer.does('decide', verdict(entered));
  }
}

interface Meeting {
  readonly consortiumId: string;
  readonly agenda: readonly object[];
  readonly startsAt: string;
  readonly endsAt: string;
}

/** Calls a meeting, lets all vote for everything, and returns the results of the agenda's items. */
export async function decide(server: SpawnedServer, { by, members }: Village, meeting: Meeting): Promise<object[]> {
  const { consortiumId: id, startsAt, endsAt } = meeting;
  const loadLatestAgenda = async (fields: string) => {
    const query = `query ($id: ID!) { consortium(id: $id) { meetings(first: 1) { nodes { items { ${fields} } } } } }`;
    return (await by.coordinator.ask(query, { id })).consortium.meetings.nodes[0].items;
  };
  await by.coordinator.does('callMeeting', { title: 'General meeting', ...meeting });
  await moveClock(server, startsAt);
  for (const { id: itemId } of await loadLatestAgenda('id'))
    for (const { by: delegate, enterpriseId } of members)
      await delegate.say('castBallot', { itemId, enterpriseId, choice: 'FOR' });
  await moveClock(server, endsAt);
  return eventually(
    () => loadLatestAgenda('result { outcome quorum { clause } }'),
    (items) => items.every(({ result }: { result: unknown }) => result),
  );
}
