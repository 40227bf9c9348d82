import { randomBytes } from 'node:crypto';

const saltBytes = 16;

/** Asking the system for random bytes takes about as long for many salts as for one. */
const saltsAtOnce = 256;

let unused = Buffer.alloc(0);

/** 16 random bytes, base64url. */
export function newSalt(): string {
  if (unused.length === 0) unused = randomBytes(saltBytes * saltsAtOnce);
  const salt = unused.toString('base64url', 0, saltBytes);
  unused = unused.subarray(saltBytes);
  return salt;
}
