// Reads a push as a browser and its push service do. It uses only Node's own functions, and nothing of the sending library.
import { createDecipheriv, createPublicKey, hkdfSync, verify, type ECDH } from 'node:crypto';

const derive = (secret: Buffer, salt: Buffer, info: string | Buffer, length: number): Buffer =>
  Buffer.from(hkdfSync('sha256', secret, salt, info, length));

/** Decrypts one record of "aes128gcm" (RFC 8188) with the keys of a subscription (RFC 8291). */
export function decrypt(body: Buffer, keys: ECDH, auth: Buffer): string {
  const salt = body.subarray(0, 16);
  const endOfHeader = 21 + body[20]!;
  const sendersKey = body.subarray(21, endOfHeader);
  const info = Buffer.concat([Buffer.from('WebPush: info\0'), keys.getPublicKey(), sendersKey]);
  const secret = derive(keys.computeSecret(sendersKey), auth, info, 32);
  const key = derive(secret, salt, 'Content-Encoding: aes128gcm\0', 16);
  const decipher = createDecipheriv('aes-128-gcm', key, derive(secret, salt, 'Content-Encoding: nonce\0', 12));
  decipher.setAuthTag(body.subarray(-16));
  const padded = Buffer.concat([decipher.update(body.subarray(endOfHeader, -16)), decipher.final()]);
  // The byte 2 ends the last record, and only zeros follow it.
  return padded.subarray(0, padded.lastIndexOf(2)).toString();
}

/** Checks a VAPID token (RFC 8292) against the key for which the browser subscribed, and returns its subject. */
export function verifyToken(authorization: string, serversKey: string, audience: string): string {
  const [, header, claims, signature, sentKey] = /^vapid t=(.+)\.(.+)\.(.+), ?k=(.+)$/.exec(authorization)!;
  const point = Buffer.from(serversKey, 'base64url');
  const [x, y] = [point.subarray(1, 33), point.subarray(33)].map((half) => half.toString('base64url'));
  const key = createPublicKey({ format: 'jwk', key: { kty: 'EC', crv: 'P-256', x: x!, y: y! } });
  const signed = Buffer.from(`${header}.${claims}`);
  const isSigned = verify('sha256', signed, { key, dsaEncoding: 'ieee-p1363' }, Buffer.from(signature!, 'base64url'));
  const { aud, exp, sub } = JSON.parse(Buffer.from(claims!, 'base64url').toString());
  const secondsLeft = exp - Date.now() / 1_000;
  if (!isSigned || sentKey !== serversKey || aud !== audience || secondsLeft <= 0 || secondsLeft > 86_400)
    throw new Error(`The token is not valid: ${authorization}`);
  return sub;
}
