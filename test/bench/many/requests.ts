// The requests that name no association, and so could cost more with each one.
import { Client } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { median, takeTurns } from '../figures';
import { measure } from '../pages/meter';
import { associationId } from './data';

export const postToFirstPage = ({ url }: SpawnedServer, fields: Record<string, string>): Promise<Response> =>
  fetch(`${url}/enter`, {
    method: 'POST',
    headers: { origin: 'http://127.0.0.1:4310' },
    body: new URLSearchParams({ then: '/', ...fields }),
  });

/** Returns the median processor time of each request, in milliseconds. An event precedes each round. */
export async function measureRequests(server: SpawnedServer): Promise<Record<string, number>> {
  const { url, pid } = server;
  const login = `coordinator@${associationId(0)}`;
  const headers = { authorization: `Bearer ${await server.token(login)}`, 'content-type': 'application/json' };
  const requests = {
    'the first page': () => fetch(`${url}/enter`),
    'a wrong code': () => postToFirstPage(server, { code: 'ABCDE 12345' }),
    'a query that names no association': () =>
      fetch(`${url}/graphql`, { method: 'POST', headers, body: JSON.stringify({ query: '{ me { roles } }' }) }),
    health: () => fetch(`${url}/health/ready`),
    metrics: () => fetch(`${url}/metrics`),
  };
  const coordinator = await Client.of(server, login, associationId(0));
  const addEvent = async (): Promise<number> => {
    await coordinator.does('registerSupplier', { name: `Supplier ${coordinator.accepted}` });
    await coordinator.ask('{ suppliers(first: 1) { nodes { id } } }');
    return coordinator.accepted;
  };
  const turns = Object.values(requests).map((open) => async () => (await measure(pid, open)).time);
  const [, ...times] = await takeTurns(21, [addEvent, ...turns], 5);
  return Object.fromEntries(Object.keys(requests).map((name, index) => [name, median(times[index]!)]));
}
