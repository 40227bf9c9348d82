import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { days, instant, later } from '@jointly/kernel';
import { openKeys, sessionTokens, type SessionGrant } from '@jointly/privacy';
import { choose, enter } from '../../console/driver';
import { eventually, moveClock } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { freePort } from '../../support/harness/free-port';
import { codesFor, enterWith, withCode } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { found, type Village } from '../../support/scenes/village';
import { isReachedBy, Receivers } from '../messages/receivers';
import { ask, exchange, ownCode, post, refresh, whoHas } from './app';

const android = 'Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 Chrome/120.0.0.0 Mobile Safari/537.36';
const ended = { status: 400, error: 'invalid_grant', reason: 'SESSION_ENDED' };

let receivers: Receivers;
let server: SpawnedServer;
let village: Village;
let now = instant('2026-06-01T00:00:00Z');

beforeAll(async () => {
  receivers = await Receivers.start();
  const port = String(await freePort());
  server = await SpawnedServer.here(undefined, {
    ...receivers.settings,
    JOINTLY_PORT: port,
    JOINTLY_PUBLIC_URL: `http://127.0.0.1:${port}`,
  });
  village = await found(server, 'village', 8, ['coordinator', 'treasurer']);
  await moveClock(server, now);
});
afterAll(async () => {
  await server?.discard();
  await receivers?.stop();
});

const member = (n: number) => village.members[n]!;
const signIn = async (n: number, more = {}, headers = {}) =>
  exchange(server, await ownCode(member(n).by), more, headers);
const wait = (count: number) => moveClock(server, (now = later(now, days(count))));
const endSession = (id: string) =>
  `mutation { endSession(input: { idempotencyKey: "${id}", sessionId: "${id}" }) { userErrors { code } } }`;

describe('An app', () => {
  it('signs a member in with a code that is sent by message', async () => {
    await isReachedBy(village, member(7).personId, { phone: '+251911000001' });
    expect(await post(server, 'code', { to: '+251911000009' })).toEqual({ status: 202 });
    expect(await post(server, 'code', { to: '0911 00 00 01', association: 'village' })).toEqual({ status: 202 });
    const sent = () => receivers.posts.filter(({ type }) => type === 'sign_in.code');
    const [message] = await eventually(
      async () => sent(),
      (messages) => messages.length > 0,
    );
    const tokens = await exchange(server, message!.parts['code']!);
    expect(tokens).toMatchObject({ status: 200, token_type: 'Bearer', expires_in: 900, association: 'village' });
    expect(await whoHas(server, tokens)).toBe('Delegate of Presser 7');
  });

  it('signs in with both halves of a code in any order, sent as JSON, and the answer is marked no-store', async () => {
    const [halves] = await codesFor(village, [member(0).personId]);
    const answer = await fetch(`${server.url}/oauth/token`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ grant_type: 'authorization_code', code: halves!.toReversed().join(' - ').toLowerCase() }),
    });
    expect([answer.status, answer.headers.get('cache-control')]).toEqual([200, 'no-store']);
  });

  it('gets the same new token if it repeats a refresh the next day after a lost answer', async () => {
    const first = await signIn(0);
    const lost = await refresh(server, first);
    await wait(1);
    const second = await refresh(server, first);
    expect(second.refresh_token).toBe(lost.refresh_token);
    expect(second.refresh_token).not.toBe(first.refresh_token);
    expect(await whoHas(server, await refresh(server, second))).toBe('Delegate of Presser 0');
  });

  it('loses the session if it sends a refresh token again after its successor was used', async () => {
    const first = await signIn(0);
    const otherApp = await signIn(0);
    const third = await refresh(server, await refresh(server, first));
    expect(await refresh(server, first)).toMatchObject({ ...ended, reason: 'REFRESH_TOKEN_REUSED' });
    expect(await refresh(server, third)).toMatchObject(ended);
    expect(await whoHas(server, third)).toBe('UNAUTHENTICATED');
    expect(await whoHas(server, await refresh(server, otherApp))).toBe('Delegate of Presser 0');
  });

  it('stays signed in after an older copy of the stored sessions was put back', async () => {
    const first = await signIn(0);
    const folder = join(server.directory, 'sign-in');
    const copy = join(server.directory, 'sign-in-copy');
    cpSync(folder, copy, { recursive: true });
    const third = await refresh(server, await refresh(server, first));
    cpSync(copy, folder, { recursive: true });
    expect(await whoHas(server, await refresh(server, third))).toBe('Delegate of Presser 0');
  });

  it('signs out with either the access token or the refresh token', async () => {
    for (const kind of ['access_token', 'refresh_token'] as const) {
      const tokens = await signIn(0);
      expect(await post(server, 'revoke', { token: tokens[kind] })).toEqual({ status: 200 });
      expect(await whoHas(server, tokens)).toBe('UNAUTHENTICATED');
      expect(await refresh(server, tokens)).toMatchObject(ended);
    }
    expect(await post(server, 'revoke', { token: 'nothing' })).toEqual({ status: 200 });
  });

  it('is told by a response header, or by status 401 if it asks for that, that its token was revoked', async () => {
    const metadata = await (await fetch(`${server.url}/.well-known/oauth-authorization-server`)).json();
    expect(metadata).toMatchObject({ issuer: server.url, token_endpoint: `${server.url}/oauth/token` });
    const { access_token: token } = await signIn(0);
    const askWith = async (more = {}) => {
      const headers = { authorization: `Bearer ${token}`, ...more };
      const answer = await fetch(`${server.url}/graphql?query={me{id}}`, { headers });
      return [answer.status, answer.headers.get('www-authenticate')];
    };
    expect(await askWith({ prefer: 'handling=strict' })).toEqual([200, null]);
    await fetch(metadata.revocation_endpoint, { method: 'POST', body: new URLSearchParams({ token }) });
    expect(await askWith()).toEqual([200, 'Bearer error="invalid_token"']);
    expect(await askWith({ prefer: 'handling=strict' })).toEqual([401, 'Bearer error="invalid_token"']);
  });

  it('can’t request or read sign-in codes with its access token', async () => {
    const tokens = await signIn(0);
    await ownCode(member(0).by);
    const asked = 'mutation { giveOwnSignInCode(input: { idempotencyKey: "more" }) { userErrors { code } } }';
    expect((await ask(server, tokens, asked)).data.giveOwnSignInCode.userErrors).toEqual([{ code: 'NOT_PERMITTED' }]);
    expect((await ask(server, tokens, '{ signInSheets { codes { half } } }')).data.signInSheets).toEqual([]);
  });

  it('is refused if it uses the access token as the refresh token or the reverse, or sends an altered token', async () => {
    const { access_token, refresh_token } = await signIn(0);
    expect(await whoHas(server, { access_token: refresh_token })).toBe('UNAUTHENTICATED');
    for (const sent of [access_token, refresh_token.replace('.1.', '.2.'), refresh_token.slice(0, -1), '.'])
      expect(await refresh(server, { refresh_token: sent })).toMatchObject({
        ...ended,
        reason: 'REFRESH_TOKEN_UNKNOWN',
      });
    expect(await refresh(server, { refresh_token })).toMatchObject({ status: 200 });
  });
});

describe('The token endpoint', () => {
  const form = 'application/x-www-form-urlencoded';
  it.each([
    [form, '', 'invalid_request', 'grant_type is missing'],
    [form, 'grant_type=password', 'unsupported_grant_type', 'authorization_code or refresh_token'],
    [form, 'grant_type=authorization_code&code=', 'invalid_request', 'code is missing'],
    [form, 'grant_type=authorization_code&code=a&code=b', 'invalid_request', 'code only once'],
    [form, 'grant_type=authorization_code&code=0000000000', 'invalid_grant', 'This code is wrong'],
    [form, 'grant_type=authorization_code&code=a&idempotency_key=1', 'invalid_request', '16 to 200 characters'],
    [form, 'grant_type=authorization_code&code=a&client_id=a%0Ab', 'invalid_request', 'one line'],
    [form, `code=${'a'.repeat(5_000)}`, 'invalid_request', 'at most 4 KB'],
    ['application/json', '{"grant_type":["refresh_token"]}', 'invalid_request', 'must be text'],
    ['application/json', 'null', 'invalid_request', 'grant_type is missing'],
    ['application/json', '{', 'invalid_request', 'JSON object'],
    ['text/plain', 'grant_type=refresh_token', 'invalid_request', 'x-www-form-urlencoded'],
  ])('answers bad request %# with 400, an error code and a description', async (type, body, error, words) => {
    const answer = await fetch(`${server.url}/oauth/token`, {
      method: 'POST',
      headers: { 'content-type': type },
      body,
    });
    expect([answer.status, await answer.json()]).toMatchObject([
      400,
      { error, error_description: expect.stringContaining(words) },
    ]);
  });
});

describe('A signed-in person', () => {
  it('can list the sessions of their own browsers and apps, and end one of them', async () => {
    const browser = await withCode(server, await ownCode(member(1).by));
    const app = await signIn(1, { client_id: 'Pressers’ app' }, { 'user-agent': android });
    const { data } = await ask(server, app, '{ sessions { id kind appName browser system startedAt isCurrent } }');
    expect(data.sessions).toMatchObject([
      { kind: 'APP', appName: 'Pressers’ app', browser: 'Chrome', system: 'Android', startedAt: now, isCurrent: true },
      { kind: 'BROWSER', appName: null, browser: null, isCurrent: false },
    ]);
    const sessionId = data.sessions[1].id;
    expect(await village.by.coordinator.isRefused('endSession', { sessionId })).toBe('NOT_FOUND');
    expect((await browser('/village')).status).toBe(200);
    // The second request repeats the first, as after a lost answer.
    for (const _ of [1, 2])
      expect((await ask(server, app, endSession(sessionId))).data.endSession.userErrors).toEqual([]);
    expect((await browser('/village')).status).toBe(401);
    expect((await ask(server, app, '{ sessions { kind } }')).data.sessions).toEqual([{ kind: 'APP' }]);
  });

  it('signs an app out on the page "Your devices"', async () => {
    const app = await signIn(2, { client_id: '<b>Orders</b>' }, { 'user-agent': android });
    const page = await enter(`${server.url}/enter/${await ownCode(member(2).by)}`);
    await page.locator('details.account summary').click();
    await page.getByRole('link', { name: 'Your devices' }).click();
    const row = page.getByRole('row').filter({ hasText: '<b>Orders</b>' });
    expect(await row.textContent()).toContain('Chrome on Android');
    await choose(page, 'Sign this device out', row);
    await page.getByRole('main').getByRole('button', { name: 'Sign this device out' }).click();
    expect(await page.locator('main').textContent()).toContain('That device is signed out.');
    expect([await row.count(), await page.getByRole('row').filter({ hasText: 'This device' }).count()]).toEqual([0, 1]);
    expect(await whoHas(server, app)).toBe('UNAUTHENTICATED');
  });

  it('signs out of the web pages, after which a copy of the session cookie is refused', async () => {
    const browser = await withCode(server, await ownCode(member(2).by));
    expect((await browser('/village/leave', new URLSearchParams())).status).toBe(303);
    expect((await browser('/village')).status).toBe(401);
  });

  it('signs out everywhere, which ends the sessions of all their browsers and apps', async () => {
    const browser = await withCode(server, await ownCode(member(3).by));
    const app = await signIn(3);
    await member(3).by.does('signOutEverywhere', { personId: member(3).personId });
    expect([(await browser('/village')).status, await whoHas(server, app)]).toEqual([401, 'UNAUTHENTICATED']);
    expect(await refresh(server, app)).toMatchObject(ended);
  });

  it('stays signed in with a cookie from an earlier release, and can list and end its session', async () => {
    const { by } = member(5);
    const [sent] = (await enterWith(server, await ownCode(by))).headers.getSetCookie();
    const keys = openKeys(join(server.directory, 'keys'));
    const cookies = sessionTokens(keys.secrets.session);
    keys.store.close();
    const { id, ...earlier } = cookies.decode(/=([^;]+)/.exec(sent!)![1]!)!;
    await by.does('endSession', { sessionId: id });
    await wait(2);
    const cookie = `session=${cookies.encode(earlier as SessionGrant)}`;
    const open = async () => (await fetch(`${server.url}/village`, { headers: { cookie } })).status;
    expect(await open()).toBe(200);
    const { sessions } = await eventually(
      () => by.ask('{ sessions { id } }'),
      ({ sessions }) => sessions.length === 1,
    );
    await by.does('endSession', { sessionId: sessions[0].id });
    expect(await open()).toBe(401);
  });

  it('has 100 sessions at most, and loses the one that was unused longest', async () => {
    // With the clock of a demonstration, a code works more than once.
    const code = await ownCode(member(6).by);
    const used = await exchange(server, code);
    const unused = await exchange(server, code);
    await refresh(server, used);
    for (let count = 2; count < 101; count++) await exchange(server, code);
    expect([await whoHas(server, used), await whoHas(server, unused)]).toEqual([
      'Delegate of Presser 6',
      'UNAUTHENTICATED',
    ]);
    expect((await ask(server, used, '{ sessions { id } }')).data.sessions).toHaveLength(100);
  });

  it('stays signed in while they use the app, and not after 180 days without it', async () => {
    const used = await signIn(4);
    const unused = await signIn(4);
    await wait(179);
    const next = await refresh(server, used);
    await wait(1);
    expect(await refresh(server, unused)).toMatchObject(ended);
    expect(await refresh(server, next)).toMatchObject({ status: 200 });
  });
});

it('An auditor’s verification passes for a log in which people and the server ended sessions', async () => {
  expect(await jointly(server.directory, ['audit', 'verify', server.directory])).toMatchObject({ code: 0, err: '' });
});
