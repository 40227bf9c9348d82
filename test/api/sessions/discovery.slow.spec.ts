// An app that knows only the server's address finds the endpoints by RFC 8414, and signs a member in through them.
import { eventually } from '../../support/harness/client';
import { freePort } from '../../support/harness/free-port';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { isReachedBy, Receivers } from '../messages/receivers';
import { found } from '../../support/scenes/village';
import { exchange, whoHas } from './app';

const phone = '+251911000001';

let receivers: Receivers;
let server: SpawnedServer;
let metadata: Record<string, string>;

beforeAll(async () => {
  receivers = await Receivers.start();
  const port = String(await freePort());
  const address = { JOINTLY_PORT: port, JOINTLY_PUBLIC_URL: `http://127.0.0.1:${port}` };
  server = await SpawnedServer.here(undefined, { ...receivers.settings, ...address });
  metadata = await (await fetch(`${server.url}/.well-known/oauth-authorization-server`)).json();
});
afterAll(async () => {
  await server?.discard();
  await receivers?.stop();
});

const authorize = (query: string, redirect: RequestRedirect = 'manual') =>
  fetch(`${metadata['authorization_endpoint']}?${query}`, { redirect, headers: { accept: 'text/html' } });

it('The OAuth discovery document lists exactly the supported endpoints, grants and authentication methods', () => {
  expect(metadata).toEqual({
    issuer: server.url,
    authorization_endpoint: `${server.url}/oauth/authorize`,
    token_endpoint: `${server.url}/oauth/token`,
    revocation_endpoint: `${server.url}/oauth/revoke`,
    code_request_endpoint: `${server.url}/oauth/code`,
    join_request_endpoint: `${server.url}/oauth/join`,
    response_types_supported: ['code'],
    grant_types_supported: ['authorization_code', 'refresh_token'],
    token_endpoint_auth_methods_supported: ['none'],
    revocation_endpoint_auth_methods_supported: ['none'],
  });
});

it('The authorization endpoint leads to a page that sends a code, which the app exchanges for tokens', async () => {
  const village = await found(server, 'village', 1, ['coordinator', 'treasurer']);
  await isReachedBy(village, village.members[0]!.personId, { phone });
  const page = await authorize('response_type=code&client_id=Orders&redirect_uri=urn:ietf:wg:oauth:2.0:oob', 'follow');
  const html = await page.text();
  expect(html).toContain('Get a code for an app');
  expect(html).not.toContain('name="code"');

  const [, action = ''] = /<form method="post" action="([^"]+)"/.exec(html) ?? [];
  const form = { method: 'POST', headers: { origin: server.url }, body: new URLSearchParams({ to: phone }) };
  expect(await (await fetch(new URL(action, page.url), form)).text()).toContain('Type it into the app');
  const [message] = await eventually(
    async () => receivers.posts.filter(({ type }) => type === 'sign_in.code'),
    (sent) => sent.length > 0,
  );
  const tokens = await exchange(server, message?.parts['code'] ?? '', { client_id: 'Orders' });
  expect(await whoHas(server, tokens)).toBe('Delegate of Presser 0');
});

it.each([
  ['response_type=code&redirect_uri=https://app.example/back', 'invalid_request', 'redirects to no app'],
  ['response_type=code&redirect_uri=//app.example', 'invalid_request', 'redirects to no app'],
  ['response_type=code&redirect_uri=urn:ietf:wg:oauth:2.0:oob&redirect_uri=/', 'invalid_request', 'redirect_uri must'],
  ['response_type=token&redirect_uri=https://app.example/back', 'invalid_request', 'redirects to no app'],
  ['response_type=token', 'unsupported_response_type', 'must be code'],
  ['client_id=Orders', 'invalid_request', 'response_type is missing. Send it in the query'],
])('The authorization endpoint refuses %s without a redirect', async (query, error, words) => {
  const answer = await authorize(query);
  expect([answer.status, answer.headers.get('location')]).toEqual([400, null]);
  expect(await answer.json()).toEqual({ error, error_description: expect.stringContaining(words) });
});
