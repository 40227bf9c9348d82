// The parts of `node:crypto` that a verification uses. A browser's own functions are asynchronous, and older browsers
// lack Ed25519.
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

export const createPublicKey = ({ key }: { readonly key: { readonly x: string } }) => ({ export: () => key });

export const verify = (_algorithm: null, data: Buffer, key: ReturnType<typeof createPublicKey>, signature: Buffer) =>
  signature.length === 64 &&
  ed25519.verify(signature, data, Buffer.from(key.export().x, 'base64url'), { zip215: false });

export const createSecretKey = (bytes: Buffer) => ({ export: () => bytes });

/** Opens the names in an export that has their keys. Nothing is returned before its tag was checked. */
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

/** The libraries also sign and encrypt. A verification does neither. */
function onlyOnServer(): never {
  throw new Error('This page only verifies.');
}
export {
  onlyOnServer as createCipheriv,
  onlyOnServer as createHmac,
  onlyOnServer as randomBytes,
  onlyOnServer as sign,
};
