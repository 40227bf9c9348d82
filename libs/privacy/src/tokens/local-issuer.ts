import { createSecretKey } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { exportJWK, generateKeyPair, importJWK, SignJWT, type CryptoKey, type JWK } from 'jose';
import { ifSet, NamedError, orThrow, type AssociationId } from '@jointly/kernel';
import { makeOnce } from '../keys/durable-file';
import { keyIdOf } from '../keys/key-store';
import type { Keys } from '../keys/keys';
import { signingKey } from '../keys/secrets';
import { SharedKeys } from '../keys/shared-keys';

/**
 * The `iss` of tokens that an installation issues itself. It must never change, since the ids of identities are derived
 * from it.
 */
export const localIssuerName = 'urn:jointly:local';

/** Thrown when the file of the key that signs this installation's tokens holds no usable key. */
class UnusableTokenKey extends NamedError {
  constructor(path: string, cause: unknown) {
    super(`${path} is damaged. Delete it: a new one is made, and everybody needs a new token.`, { cause });
  }
}

/**
 * Issues the tokens of an installation without an identity provider. A token says who somebody is, never what they may
 * do.
 */
export interface LocalIssuer {
  readonly publicKey: CryptoKey;
  /** Returns a bearer token for `subject` that is valid for `ttlSeconds` from now. */
  mint(subject: string, ttlSeconds: number, audience?: string): Promise<string>;
}

/**
 * Opens the key pair in `<directory>/auth`, which only its owner may read, or creates it at the first start.
 * @param keys if servers share them, all of these servers sign with the same key
 * @throws UnusableTokenKey
 */
export async function openLocalIssuer(directory: string, keys?: Keys): Promise<LocalIssuer> {
  const authDirectory = join(directory, 'auth');
  if (keys instanceof SharedKeys) await shareKeyPair(authDirectory, keys);
  // `x` is the public part of the key pair, and `d` the private one.
  const { x, d } = await readOrCreateKeyPair(authDirectory);
  const jwk = { kty: 'OKP', crv: 'Ed25519', x: orThrow(x, 'the public part of the token key') };
  const privateKey = await importJWK({ ...jwk, ...ifSet({ d }) }, 'EdDSA');
  return {
    publicKey: (await importJWK(jwk, 'EdDSA')) as CryptoKey,
    mint: (subject, ttlSeconds, audience = 'jointly') =>
      // `iat` has only whole seconds. `iat_ms` shows whether a token was issued just before or just after a sign-out.
      new SignJWT({ iat_ms: Date.now() })
        .setProtectedHeader({ alg: 'EdDSA' })
        .setIssuer(localIssuerName)
        .setAudience(audience)
        .setSubject(subject)
        .setIssuedAt()
        .setExpirationTime(`${ttlSeconds}s`)
        .sign(privateKey),
  };
}

const keyPairPath = (directory: string): string => join(directory, 'token-key.json');

/** Makes all servers on a log sign with one key pair. Later servers replace their pair by the first server's. */
async function shareKeyPair(directory: string, keys: SharedKeys): Promise<void> {
  const { d } = await readOrCreateKeyPair(directory);
  const secret = createSecretKey(Buffer.from(orThrow(d, 'the private part of the token key'), 'base64url'));
  // The private key is shared through the key store, like a person's key. It is filed under an empty id, which no
  // association has. The first `keyFor` offers this server's key, and the second returns the key that counts.
  const noAssociation = '' as AssociationId;
  keys.store.keyFor(noAssociation, 'token-key', { id: keyIdOf(secret), secret });
  await keys.settled();
  const sharedKeyPair = signingKey(keys.store.keyFor(noAssociation, 'token-key').secret).export({ format: 'jwk' });
  if (sharedKeyPair.d === d) return;
  rmSync(keyPairPath(directory));
  makeOnce(keyPairPath(directory), JSON.stringify(sharedKeyPair));
}

async function readOrCreateKeyPair(directory: string): Promise<JWK> {
  const path = keyPairPath(directory);
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  const { privateKey } = await generateKeyPair('EdDSA', { crv: 'Ed25519', extractable: true });
  const newKeyPair = await exportJWK(privateKey);
  // If a server and a command line start at the same time, both use the file that was created first.
  makeOnce(path, JSON.stringify(newKeyPair));
  // The file is read outside the `try`. A file that this user may not read is not damaged, and nobody should be told to
  // delete it.
  const text = readFileSync(path, 'utf8');
  try {
    return JSON.parse(text) as JWK;
  } catch (cause) {
    throw new UnusableTokenKey(path, cause);
  }
}
