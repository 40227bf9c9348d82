// Builds the request that hands a notification to a push service: RFC 8030, encrypted as in RFC 8291, and signed as in
// RFC 8292 (VAPID).
import { createECDH, type KeyObject } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { encrypt, getVapidHeaders } from 'web-push';
import type { Subscription } from './subscription';

export interface Push {
  /** What the service worker gets. */
  readonly payload: string;
  /** For how long the service keeps it while the device is off. */
  readonly lifetimeSeconds: number;
  /** A waiting push is replaced by a newer one with the same topic. It has at most 32 characters of base64url. */
  readonly topic: string;
}

const encoding = 'aes128gcm';

/** A token's subject must be an https or a mail address. A server that people reach without HTTPS has neither. */
const subjectWithoutHttps = 'mailto:nobody@jointly.invalid';

/** The library web-push is loaded at its first use, which takes a tenth of a second. Call this to load it ahead. */
export const loadPushLibrary = (): unknown => encrypt;

export class PushRequests {
  /** A browser needs it to subscribe. It is in base64url. */
  readonly publicKey: string;
  private readonly privateKey: string;
  private readonly subject: string;
  /** A token lasts twelve hours. Apple asks senders to make at most one an hour. */
  private readonly authorizations = new LRUCache<string, string>({ max: 200, ttl: 2 * 3_600_000 });

  constructor(key: KeyObject, publicUrl: string | undefined) {
    const curve = createECDH('prime256v1');
    curve.setPrivateKey(key.export());
    this.publicKey = curve.getPublicKey('base64url');
    this.privateKey = key.export().toString('base64url');
    this.subject = publicUrl?.startsWith('https:') ? publicUrl : subjectWithoutHttps;
  }

  build({ endpoint, p256dh, auth }: Subscription, { payload, lifetimeSeconds, topic }: Push) {
    const url = new URL(endpoint);
    const { cipherText: body } = encrypt(p256dh, auth, payload, encoding);
    const headers = {
      authorization: this.authorize(url.origin),
      'content-encoding': encoding,
      'content-type': 'application/octet-stream',
      ttl: lifetimeSeconds,
      topic,
      // A phone that sleeps gets a push of normal urgency only when it wakes up.
      urgency: 'high',
    };
    return { url, headers, body };
  }

  private authorize(audience: string): string {
    const known = this.authorizations.get(audience);
    if (known) return known;
    const { Authorization } = getVapidHeaders(audience, this.subject, this.publicKey, this.privateKey, encoding);
    this.authorizations.set(audience, Authorization);
    return Authorization;
  }
}
