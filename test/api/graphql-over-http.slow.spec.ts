import { auditServer } from 'graphql-http';
import { SpawnedServer } from '../support/harness/spawned-server';

describe('The GraphQL endpoint', () => {
  let server: SpawnedServer;
  beforeAll(async () => {
    server = await SpawnedServer.here(undefined, { JOINTLY_CORS_ORIGINS: 'https://members.example.org' });
  });
  afterAll(() => server.discard());

  it('passes all audits of the GraphQL over HTTP specification, including the recommended ones', async () => {
    const authorization = `Bearer ${await server.token('operator')}`;
    const results = await auditServer({
      url: `${server.url}/graphql`,
      fetchFn: (url: string, init: RequestInit = {}) =>
        fetch(url, { ...init, headers: { ...(init.headers as Record<string, string>), authorization } }),
    });
    expect(results.length).toBeGreaterThan(55);
    const unmet = results.filter(({ status }) => status !== 'ok').map(({ name }) => name);
    expect(unmet).toEqual([]);
  });

  it('allows cross-origin requests only from the configured origins', async () => {
    const asks = async (origin: string) => {
      const method = { origin, 'access-control-request-method': 'POST' };
      const headers = { ...method, 'access-control-request-headers': 'authorization,jointly-association' };
      const answer = await fetch(`${server.url}/graphql`, { method: 'OPTIONS', headers });
      return ['origin', 'headers'].map((name) => answer.headers.get(`access-control-allow-${name}`));
    };
    const named = 'https://members.example.org';
    expect(await asks(named)).toEqual([named, 'authorization,jointly-association']);
    expect((await asks('https://elsewhere.example.org'))[0]).toBeNull();
  });

  it('answers a repeated GET with 304 if nothing has changed', async () => {
    const headers = { authorization: `Bearer ${await server.token('operator')}` };
    const url = `${server.url}/graphql?query=${encodeURIComponent('{ __typename }')}`;
    const tag = (await fetch(url, { headers })).headers.get('etag')!;
    const again = await fetch(url, { headers: { ...headers, 'if-none-match': tag } });
    expect([again.status, await again.text()]).toEqual([304, '']);
  });

  it('compresses long answers for clients that accept gzip', async () => {
    const headers = { authorization: `Bearer ${await server.token('operator')}`, 'content-type': 'application/json' };
    const body = JSON.stringify({ query: '{ __schema { types { name description } } }' });
    const answer = await fetch(`${server.url}/graphql`, { method: 'POST', headers, body });
    expect(answer.headers.get('content-encoding')).toBe('gzip');
    expect(((await answer.json()) as { data: object }).data).toBeDefined();
  });
});
