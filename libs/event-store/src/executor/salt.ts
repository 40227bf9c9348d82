import { randomBytes } from 'node:crypto';

const saltBytes = 16;

/** Asking the system for random bytes takes about as long for many salts as for one. */
const saltsAtOnce = 256;

let unusedBytes = Buffer.alloc(0);

/**
 * Returns 16 random bytes as base64url. Each event contains such a salt, so that nobody can find the event's content by
 * trying guesses against the event's hash.
 */
export function newSalt(): string {
  if (unusedBytes.length === 0) unusedBytes = randomBytes(saltBytes * saltsAtOnce);
  const salt = unusedBytes.toString('base64url', 0, saltBytes);
  unusedBytes = unusedBytes.subarray(saltBytes);
  return salt;
}
