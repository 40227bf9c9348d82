import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { exportJWK, generateKeyPair, SignJWT, UnsecuredJWT, type CryptoKey, type JWK } from 'jose';
import { instant } from '@jointly/kernel';
import { accessTokens, deriveSecrets, openLocalIssuer, sessionTokens, type SessionGrant } from '@jointly/privacy';
import type { TokenSettings } from '../settings';
import { accessTokenPrefix, BadToken, tokenVerifier } from './tokens';

const local = () => openLocalIssuer(mkdtempSync(join(tmpdir(), 'jointly-tokens-')));

afterEach(() => {
  jest.useRealTimers();
  jest.restoreAllMocks();
});

describe('the access token of an app', () => {
  const { session: key } = deriveSecrets(Buffer.alloc(32, 1));
  const grant = (ms: number) =>
    ({ id: 'session', subject: 'code', expiresAt: instant(Date.now() + ms) }) as SessionGrant;
  const provider = { authJwksUrl: 'http://127.0.0.1/never-asked', authIssuer: 'urn:provider' };

  it.each([{}, provider])(
    'is accepted only if it is unexpired and was not issued as a session cookie (%j)',
    async (settings) => {
      const verifier = tokenVerifier({ authAudience: 'jointly', ...settings }, await local(), accessTokens(key));
      const verify = (text: string) => verifier.verify(accessTokenPrefix + text);
      expect(await verify(accessTokens(key).encode(grant(900_000)))).toMatchObject({ session: { id: 'session' } });
      await expect(verify(accessTokens(key).encode(grant(0)))).rejects.toThrow('expired');
      await expect(verify(sessionTokens(key).encode(grant(900_000)))).rejects.toThrow('not valid here');
    },
  );
});

describe('a token of this installation', () => {
  it('yields its issuer and subject when it is verified, and is cached afterwards', async () => {
    const issuer = await local();
    const verifier = tokenVerifier({ authAudience: 'jointly' }, issuer);
    const holder = { issuer: 'urn:jointly:local', subject: 'almaz', issuedAt: expect.any(Number) as number };
    const token = await issuer.mint('almaz', 60);
    expect(verifier.known(token)).toBeUndefined();
    expect(await verifier.verify(token)).toEqual(holder);
    expect(verifier.known(token)).toEqual(holder);
  });

  it('leaves the cache when it expires', async () => {
    const issuer = await local();
    const verifier = tokenVerifier({ authAudience: 'jointly' }, issuer);
    const token = await issuer.mint('almaz', 10);
    await verifier.verify(token);
    expect(verifier.known(token)).toBeDefined();
    jest.spyOn(performance, 'now').mockReturnValue(performance.now() + 10_500);
    // The cache keeps the time that it has read for a millisecond.
    await new Promise((wait) => setTimeout(wait, 5));
    jest.useFakeTimers({ now: Date.now() + 10_500, doNotFake: ['performance', 'nextTick', 'queueMicrotask'] });
    expect(verifier.known(token)).toBeUndefined();
    await expect(verifier.verify(token)).rejects.toThrow('expired');
  });

  it.each([
    ['of another installation', async () => (await local()).mint('almaz', 60)],
    [
      'without a signature',
      async () =>
        new UnsecuredJWT({ sub: 'almaz', iss: 'urn:jointly:local', aud: 'jointly' }).setExpirationTime('1h').encode(),
    ],
    [
      'that asks for an extension nobody here knows',
      async () => {
        const [, payload, signature] = (await (await local()).mint('almaz', 60)).split('.');
        const header = { alg: 'EdDSA', crit: ['urn:unknown'], 'urn:unknown': true };
        return [Buffer.from(JSON.stringify(header)).toString('base64url'), payload, signature].join('.');
      },
    ],
    ['of absurd length', async () => 'x'.repeat(10_000)],
  ])('is refused: %s', async (_what, make) => {
    const verifier = tokenVerifier({ authAudience: 'jointly' }, await local());
    await expect(verifier.verify(await make())).rejects.toBeInstanceOf(BadToken);
  });
});

describe('a token of the association’s own identity provider', () => {
  const issuer = 'https://id.example.org';
  let provider: Server;
  let published: JWK[];
  let key: CryptoKey;
  let settings: TokenSettings;
  beforeEach(async () => {
    const made = await generateKeyPair('ES256');
    key = made.privateKey;
    published = [{ ...(await exportJWK(made.publicKey)), kid: 'k1', alg: 'ES256' }];
    provider = createServer((_request, response) => response.end(JSON.stringify({ keys: published })));
    await new Promise<void>((listening) => provider.listen(0, '127.0.0.1', listening));
    const url = `http://127.0.0.1:${(provider.address() as AddressInfo).port}/jwks.json`;
    settings = { authJwksUrl: url, authIssuer: issuer, authAudience: 'jointly' };
  });
  afterEach(() => jest.restoreAllMocks());
  afterEach(() => goAway());

  const goAway = async (): Promise<void> => {
    provider.closeAllConnections();
    await new Promise((closed) => provider.close(closed));
  };

  const sign = (claims: object = {}, kid: string | undefined = 'k1') =>
    new SignJWT({ iss: issuer, aud: 'jointly', sub: 'almaz', exp: inSeconds(300), ...claims })
      .setProtectedHeader({ alg: 'ES256', ...(kid && { kid }) })
      .sign(key);
  const inSeconds = (seconds: number): number => Math.floor(Date.now() / 1_000) + seconds;

  it('is verified with the keys that the provider publishes', async () => {
    const own = await local();
    const verifier = tokenVerifier(settings, own);
    expect(await verifier.verify(await sign())).toEqual({ issuer, subject: 'almaz' });
    await expect(verifier.verify(await sign({ aud: 'another' }))).rejects.toThrow('not for this installation');
    await expect(verifier.verify(await sign({ iss: 'https://evil.example.org' }))).rejects.toThrow('not for this');
    await expect(verifier.verify(await own.mint('almaz', 60))).rejects.toBeInstanceOf(BadToken);
  });

  it('is accepted for a day after the keys were fetched, while the provider is down', async () => {
    const verifier = tokenVerifier(settings, await local());
    await verifier.verify(await sign());
    await goAway();
    const now = Date.now();
    const clock = jest.spyOn(Date, 'now').mockReturnValue(now + 23 * 3_600_000);
    expect(await verifier.verify(await sign({ sub: 'chaltu' }))).toEqual({ issuer, subject: 'chaltu' });
    clock.mockReturnValue(now + 25 * 3_600_000);
    await expect(verifier.verify(await sign({ sub: 'hawi' }))).rejects.toMatchObject({ name: 'ProviderUnreachable' });
  });

  it('needn’t arrive for the health check to report that the provider is down or back', async () => {
    const { port } = provider.address() as AddressInfo;
    const verifier = tokenVerifier(settings, await local());
    const whenAway = async (away: boolean): Promise<void> => {
      while ((verifier.providerFault() !== undefined) !== away) await new Promise(setImmediate);
    };
    await verifier.verify(await sign());
    await goAway();
    const now = Date.now();
    const clock = jest.spyOn(Date, 'now').mockReturnValue(now + 11 * 60_000);
    await whenAway(true);
    const until = /^The identity provider can't be reached .*\. Its last known keys are used until \d{4}-.*Z\.$/;
    expect(verifier.providerFault()).toMatch(until);
    await new Promise<void>((listening) => provider.listen(port, '127.0.0.1', listening));
    clock.mockReturnValue(now + 13 * 60_000);
    await whenAway(false);
  });

  it('is accepted if the provider’s clock is up to a minute ahead or behind', async () => {
    const verifier = tokenVerifier(settings, await local());
    const early = await sign({ nbf: inSeconds(50) });
    const late = await sign({ exp: inSeconds(-50) });
    expect([await verifier.verify(early), await verifier.verify(late)]).toHaveLength(2);
    await expect(verifier.verify(await sign({ exp: inSeconds(-70) }))).rejects.toThrow('expired');
  });

  it('is verified against each published key if it has no key id', async () => {
    const other = await exportJWK((await generateKeyPair('ES256')).publicKey);
    delete published[0]!.kid;
    published.unshift(other);
    const verifier = tokenVerifier(settings, await local());
    expect(await verifier.verify(await sign({}, ''))).toEqual({ issuer, subject: 'almaz' });
    key = (await generateKeyPair('ES256')).privateKey;
    await expect(verifier.verify(await sign({}, ''))).rejects.toBeInstanceOf(BadToken);
  });

  it('is accepted even if its list of groups makes it longer than 8 KB', async () => {
    const groups = Array.from({ length: 160 }, (_, n) => `00000000-0000-4000-8000-${String(n).padStart(12, '0')}`);
    const token = await sign({ groups });
    expect(token.length).toBeGreaterThan(8_192);
    expect(await tokenVerifier(settings, await local()).verify(token)).toEqual({ issuer, subject: 'almaz' });
  });
});
