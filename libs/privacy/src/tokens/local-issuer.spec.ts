import { mkdirSync, mkdtempSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jwtVerify } from 'jose';
import { localIssuerName, openLocalIssuer } from './local-issuer';

const fresh = () => mkdtempSync(join(tmpdir(), 'jointly-issuer-'));

// oxlint-disable-next-line jointly/no-silenced-test -- files have no modes on Windows
const itOnUnix = process.platform === 'win32' ? it.skip : it;

describe('the installation’s own issuer of tokens', () => {
  it('issues tokens with a subject, a lifetime and the audience "jointly"', async () => {
    const issuer = await openLocalIssuer(fresh());
    const { payload } = await jwtVerify(await issuer.mint('almaz', 60), issuer.publicKey, {
      issuer: localIssuerName,
      audience: 'jointly',
    });
    expect(payload.sub).toBe('almaz');
    expect(payload.exp! - payload.iat!).toBe(60);
  });

  it('keeps its key pair over a restart, and gives concurrent callers the same pair', async () => {
    const directory = fresh();
    const [first, second] = await Promise.all([openLocalIssuer(directory), openLocalIssuer(directory)]);
    const later = await openLocalIssuer(directory);
    const token = await first.mint('almaz', 60);
    await expect(jwtVerify(token, second.publicKey)).resolves.toBeDefined();
    await expect(jwtVerify(token, later.publicKey)).resolves.toBeDefined();
  });

  itOnUnix('stores its private key with mode 0600', async () => {
    const directory = fresh();
    await openLocalIssuer(directory);
    expect(statSync(join(directory, 'auth', 'token-key.json')).mode & 0o777).toBe(0o600);
  });

  it('says which file to delete if its key file is damaged', async () => {
    const directory = fresh();
    mkdirSync(join(directory, 'auth'));
    writeFileSync(join(directory, 'auth', 'token-key.json.half'), '{"crv":');
    await openLocalIssuer(directory);
    writeFileSync(join(directory, 'auth', 'token-key.json'), '');
    await expect(openLocalIssuer(directory)).rejects.toThrow(/auth[\\/]token-key\.json is damaged\. Delete it/);
  });

  it('does not advise deleting a key file that it only fails to read', async () => {
    const directory = fresh();
    mkdirSync(join(directory, 'auth', 'token-key.json'), { recursive: true });
    await expect(openLocalIssuer(directory)).rejects.toThrow(/^EISDIR/);
  });
});
