import { randomBytes, randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { startStandIn, type StandIn } from '../../storage/eventstoredb/stand-in/stand-in';
import { jointly } from '../../support/harness/command-line';
import { codesFor, enterWith } from '../../support/harness/sign-in';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { Applicant, approve, openLink, passOn, toDecision } from '../../support/scenes/joining';
import { found, type Village } from '../../support/scenes/village';
import { exchange, ownCode, post, refresh, whoHas } from './app';

describe('With two servers on one log', () => {
  const papers = freshDirectory();
  const name = 'Delegate of Presser 0';
  let standIn: StandIn;
  let here: SpawnedServer;
  let there: SpawnedServer;
  let village: Village;

  beforeAll(async () => {
    standIn = await startStandIn();
    const settings = {
      JOINTLY_EVENT_STORE_URL: standIn.url,
      JOINTLY_MASTER_KEY: randomBytes(32).toString('base64'),
      JOINTLY_CLOCK: 'wall',
      JOINTLY_PAPERS_DIR: papers,
    };
    here = await SpawnedServer.here(undefined, settings);
    village = await found(here, 'village', 2, ['coordinator', 'treasurer']);
    there = await SpawnedServer.here(undefined, settings);
    await village.by.coordinator.on(there).ask('{ association { name } }');
  });
  afterAll(async () => {
    for (const server of [here, there]) await server?.discard();
    standIn.stop();
    rmSync(papers, { recursive: true });
  });

  const newCode = (n = 0) => ownCode(village.members[n]!.by);

  it('parallel refreshes of one session all get the same new token, and write nothing to the log', async () => {
    let tokens = await exchange(here, await newCode());
    const before = standIn.log.records.length;
    for (let round = 0; round < 3; round++) {
      const answers = await Promise.all([here, there, here, there].map((server) => refresh(server, tokens)));
      expect(answers.map(({ status }) => status)).toEqual([200, 200, 200, 200]);
      expect(new Set([tokens, ...answers].map(({ refresh_token }) => refresh_token)).size).toBe(2);
      for (const answer of answers) expect(await whoHas(there, answer)).toBe(name);
      tokens = answers[round]!;
    }
    expect(standIn.log.records.slice(before).filter(({ stream }) => stream.includes('village'))).toEqual([]);
  });

  it('reusing an old refresh token at one server ends the session at the other at once', async () => {
    const first = await exchange(here, await newCode());
    const third = await refresh(here, await refresh(here, first));
    expect(await whoHas(here, third)).toBe(name);
    expect(await refresh(there, first)).toMatchObject({ reason: 'REFRESH_TOKEN_REUSED' });
    expect(await whoHas(here, third)).toBe('UNAUTHENTICATED');
  });

  it('a sign-in code that was used at one server, by a browser or an app, is refused at the other', async () => {
    const forPages = await newCode();
    const forApp = await newCode();
    expect((await enterWith(here, forPages)).status).toBe(303);
    expect(await exchange(there, forPages)).toMatchObject({ error: 'invalid_grant', reason: 'CODE_USED' });
    expect((await exchange(here, forApp)).status).toBe(200);
    expect((await enterWith(there, forApp)).status).toBe(422);
  });

  it('an app can repeat a sign-in whose answer was lost with the same idempotency key, until its first refresh', async () => {
    const code = await newCode();
    const key = { idempotency_key: randomUUID() };
    const lost = await exchange(here, code, key);
    expect(await exchange(there, code, { idempotency_key: randomUUID() })).toMatchObject({ reason: 'CODE_USED' });
    const tokens = await exchange(there, code, key);
    expect([tokens.refresh_token, await whoHas(here, tokens)]).toEqual([lost.refresh_token, name]);
    await refresh(here, tokens);
    expect(await exchange(there, code, key)).toMatchObject({ reason: 'CODE_USED' });
  });

  it('repeating a sign-in with the same idempotency key does not revive a session that has ended', async () => {
    const { by, personId } = village.members[1]!;
    const revoked = await newCode(1);
    const signedOut = await newCode(1);
    const key = { idempotency_key: randomUUID() };
    await post(here, 'revoke', { token: (await exchange(here, revoked, key)).refresh_token });
    expect(await exchange(there, revoked, key)).toMatchObject({ reason: 'CODE_USED' });
    expect((await exchange(here, signedOut, key)).status).toBe(200);
    await by.does('signOutEverywhere', { personId });
    for (const code of [revoked, signedOut])
      expect(await exchange(there, code, key)).toMatchObject({ reason: 'CODE_NOT_GOOD' });
  });

  it.each([
    [9, 200],
    [10, 400],
  ])(
    'after %i wrong sign-in codes from browsers and apps together, the right code gets the HTTP status %i',
    async (count, status) => {
      const [known, other] = (await codesFor(village, [village.members[0]!.personId]))[0]!;
      for (let tries = 0; tries < count; tries++)
        await (tries % 2 ? enterWith(here, `${known}0000${tries}`) : exchange(there, `${known}0000${tries}`));
      expect((await exchange(here, known + other)).status).toBe(status);
    },
  );

  it('a setup link creates one association, and a double tap gets the same sign-in links from both', async () => {
    const { pathname } = new URL((await jointly(here.directory, ['setup', '--another', '--url', here.url])).out);
    const send = async ({ url }: SpawnedServer, browser: string, group: string) => {
      const officers = { 'coordinator.name': 'Almaz', 'treasurer.name': 'Chaltu' };
      const body = new URLSearchParams({ name: group, timeZone: 'UTC', currency: 'ETB', locale: 'en', ...officers });
      const headers = { origin: url, cookie: `setup=${browser}` };
      const answer = await fetch(url + pathname, { method: 'POST', headers, body });
      return [answer.status, ...((await answer.text()).match(/name="code" value="\w+"/g) ?? [])];
    };
    const browser = randomUUID();
    const [first, second] = await Promise.all([send(here, browser, 'Weavers'), send(there, browser, 'Potters')]);
    expect([first, second]).toEqual([[200, expect.any(String), expect.any(String)], first]);
    expect(await send(there, randomUUID(), 'Smiths')).toEqual([410]);
  });

  it('a request to join is made at one server, decided at the other, and its wrong numbers count together', async () => {
    const { coordinator, treasurer } = village.by;
    const link = await openLink(coordinator);
    const [dan, eve] = await Promise.all([
      Applicant.asks(here, link, 'Dan', 'Damson'),
      Applicant.asks(there, link, 'Eve', 'Elm'),
    ]);
    for (const applicant of [dan, eve]) expect(await passOn(coordinator.on(there), applicant)).toBeUndefined();
    for (const [nth, server] of [here, there, here, there, here].entries())
      await treasurer.on(server).say('decide', await toDecision(treasurer, eve, 'FOR', `000${nth}`));
    expect(await eve.status()).toBe('WRONG_NUMBER');
    expect(await approve(treasurer.on(here), dan)).toBeUndefined();
    const { code = '' } = await dan.send({}, there);
    const answers = await Promise.all([exchange(here, code), exchange(there, code)]);
    expect(answers.map(({ status }) => status).sort()).toEqual([200, 400]);
  });

  it('an app is told if no sign-in codes can be sent', async () => {
    expect(await post(here, 'code', { to: '+251911000001' })).toMatchObject({ status: 400, reason: 'NO_MESSAGES' });
  });
});
