import { ECDH } from 'node:crypto';
import { attempt } from 'es-toolkit';

/** What a browser hands out so that it can be sent notifications. The keys are in base64url. */
export interface Subscription {
  readonly endpoint: string;
  /** The browser's public key, on the curve P-256. */
  readonly p256dh: string;
  /** A secret of 16 bytes that the browser shares with the server. */
  readonly auth: string;
}

/**
 * Returns the name of a key that is invalid, so that no notification could be encrypted. Undefined if both are valid.
 */
export function findFaultOfKeys({ p256dh, auth }: Subscription): 'p256dh' | 'auth' | undefined {
  const publicKey = Buffer.from(p256dh, 'base64url');
  const [isOffCurve] = attempt(() => ECDH.convertKey(publicKey, 'prime256v1'));
  if (publicKey.length !== 65 || isOffCurve) return 'p256dh';
  return Buffer.from(auth, 'base64url').length === 16 ? undefined : 'auth';
}
