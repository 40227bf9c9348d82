// Replaces `node:crypto` in the verifier's bundle, with only the functions and arguments that a verification uses. The
// browser's own cryptography does not fit: its functions are asynchronous, and older browsers lack Ed25519.
import { gcm } from '@noble/ciphers/aes.js';
import { ed25519 } from '@noble/curves/ed25519.js';
import { sha256 } from '@noble/hashes/sha2.js';

type Data = string | Uint8Array;

const encoder = new TextEncoder();
const toBytes = (data: Data): Uint8Array => (typeof data === 'string' ? encoder.encode(data) : data);

export function createHash(_algorithm: 'sha256') {
  const state = sha256.create();
  return {
    update(data: Data) {
      state.update(toBytes(data));
      return this;
    },
    digest(encoding?: BufferEncoding) {
      const digest = Buffer.from(state.digest());
      return encoding ? digest.toString(encoding) : digest;
    },
  };
}

export const hash = (algorithm: 'sha256', data: Data, encoding: BufferEncoding) =>
  createHash(algorithm).update(data).digest(encoding);

/** Wraps a public key in the JWK format. `x` has the key's bytes in base64url. */
export const createPublicKey = ({ key }: { readonly key: { readonly x: string } }) => ({ export: () => key });

/** Verifies an Ed25519 signature. `zip215: false` selects the strict rules of RFC 8032. */
export const verify = (_algorithm: null, data: Buffer, key: ReturnType<typeof createPublicKey>, signature: Buffer) =>
  signature.length === 64 &&
  ed25519.verify(signature, data, Buffer.from(key.export().x, 'base64url'), { zip215: false });

export const createSecretKey = (bytes: Buffer) => ({ export: () => bytes });

/**
 * Decrypts the names in an export that has their keys. Unlike in Node.js, `update` only stores the ciphertext. `final`
 * checks the authentication tag, and returns the whole plain text.
 */
export function createDecipheriv(_algorithm: 'aes-256-gcm', key: ReturnType<typeof createSecretKey>, nonce: Buffer) {
  const inputs: Partial<Record<'additional' | 'tag' | 'ciphertext', Buffer>> = {};
  return {
    setAAD: (additional: Buffer) => Object.assign(inputs, { additional }),
    setAuthTag: (tag: Buffer) => Object.assign(inputs, { tag }),
    update(ciphertext: Buffer): Buffer {
      inputs.ciphertext = ciphertext;
      return Buffer.alloc(0);
    },
    final() {
      const { additional, ciphertext, tag } = inputs;
      if (!ciphertext || !tag) throw new TypeError('The ciphertext and its tag must be set first.');
      return gcm(key.export(), nonce, additional).decrypt(Buffer.concat([ciphertext, tag]));
    },
  };
}

/**
 * Stands in for the functions that sign and encrypt. The bundled libraries import them, but a verification calls none.
 */
function onlyOnServer(): never {
  throw new Error('This page only verifies.');
}
export {
  onlyOnServer as createCipheriv,
  onlyOnServer as createHmac,
  onlyOnServer as randomBytes,
  onlyOnServer as sign,
};
