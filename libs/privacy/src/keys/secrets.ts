import { createHmac, createPrivateKey, createSecretKey, hkdfSync, type KeyObject } from 'node:crypto';
import { canonicalJson, type AssociationId, type KeyedHash } from '@jointly/kernel';

/** The secrets that are derived from the log's secret, one for each purpose. Knowing one of them reveals no other. */
export interface Secrets {
  /** Encrypts consistency tokens. */
  readonly token: KeyObject;
  /** Encrypts the addresses of calendar feeds. */
  readonly feed: KeyObject;
  /** Encrypts the cookie or the access token of a person who signed in, and the list of their sessions. */
  readonly session: KeyObject;
  /** The part of a refresh token that proves that the server issued the rest of it. */
  refreshProof(rest: string): string;
  /**
   * The two halves of a person's one-time code: five characters each, without characters that look alike. They are
   * stored nowhere.
   */
  signInCode(association: AssociationId, sheetId: string, personId: string): readonly [string, string];
  /** The unguessable part of the link by which people ask to join. It is stored nowhere. */
  joinLink(association: AssociationId, linkId: string): string;
  /** The two halves of the link by which a supplier bids without an account. They are stored nowhere. */
  bidLink(association: AssociationId, tenderId: string, supplierId: string): readonly [string, string];
  /** The unguessable part of a program's key. The idempotency key from which it is made is stored nowhere. */
  programKey(association: AssociationId, personId: string, idempotencyKey: string): string;
  /** Encrypts bids until they are opened. */
  readonly bids: KeyObject;
  /** Encrypts the copy of the log and its read models with which new servers start. */
  readonly firstData: KeyObject;
  /** The Ed25519 key that signs the log's checkpoints. Its public half identifies the log. */
  readonly checkpoint: KeyObject;
  /** The 32 bytes of the P-256 key by which push services recognise this installation (VAPID). */
  readonly push: KeyObject;
  /**
   * The id that a calendar shows in place of the id of somebody else's booking. It is always the same, and the
   * booking's id can't be found from it.
   */
  feedEntry(association: AssociationId, bookingId: string): string;
  /** The part of a paper's address that proves that the server issued the address. */
  paperAddress(association: AssociationId, ...about: readonly string[]): string;
  /** The part of the address of a person's page about messages that proves that the server issued the address. */
  messagesPage(association: AssociationId, personId: string): string;
  /** Hashes idempotency keys into command ids, since people write names into these keys. */
  readonly hash: KeyedHash;
  /** HMAC-SHA-256 as base64url. Nobody can search the log for an input that they guess. */
  fingerprint(input: string): string;
  /**
   * The id of a login's `identity` stream. It differs between associations, so that their logs can't be linked by it.
   */
  identityKey(association: AssociationId, issuer: string, subject: string): string;
  /**
   * The id of an enterprise's `legalIdentity` stream. Spaces, punctuation and letter case of the registration number
   * have no effect.
   */
  legalIdentityKey(association: AssociationId, registrationNumber: string): string;
}

/**
 * @param logSecret 32 random bytes, created once for a log. Ids in the log are derived from it, so it must never
 * change.
 */
export function deriveSecrets(logSecret: Uint8Array): Secrets {
  const keys = {
    command: deriveKey(logSecret, 'command'),
    fingerprint: deriveKey(logSecret, 'fingerprint'),
    identity: deriveKey(logSecret, 'identity'),
    legalIdentity: deriveKey(logSecret, 'legal-identity'),
    feedEntry: deriveKey(logSecret, 'calendar-feed-entry'),
    signInCode: deriveKey(logSecret, 'sign-in-code'),
    paperAddress: deriveKey(logSecret, 'paper-address'),
    messagesPage: deriveKey(logSecret, 'messages-page'),
    joinLink: deriveKey(logSecret, 'join-link'),
    bidLink: deriveKey(logSecret, 'bid-link'),
    programKey: deriveKey(logSecret, 'program-key'),
    refreshToken: deriveKey(logSecret, 'refresh-token'),
  };
  return {
    token: deriveKey(logSecret, 'consistency-token'),
    feed: deriveKey(logSecret, 'calendar-feed'),
    session: deriveKey(logSecret, 'session'),
    refreshProof: (rest) => hmac(keys.refreshToken, rest),
    signInCode(association, sheetId, personId) {
      const bytes = Buffer.from(hmac(keys.signInCode, canonicalJson([association, sheetId, personId])), 'base64url');
      const letters = Array.from(bytes, (byte) => codeLetters[byte % codeLetters.length]).join('');
      return [letters.slice(0, 5), letters.slice(5, 10)];
    },
    // The link has only letters and digits, since chat apps take a sign at its end for punctuation.
    joinLink: (...about) => Buffer.from(hmac(keys.joinLink, canonicalJson(about)), 'base64url').toString('hex', 0, 10),
    bidLink(association, tenderId, supplierId) {
      const whole = hmac(keys.bidLink, canonicalJson([association, tenderId, supplierId]));
      return [whole.slice(0, 20), whole.slice(20, 40)];
    },
    programKey: (...about) => hmac(keys.programKey, canonicalJson(about)),
    bids: deriveKey(logSecret, 'bids'),
    firstData: deriveKey(logSecret, 'first-data'),
    checkpoint: signingKey(deriveKey(logSecret, 'checkpoint')),
    push: deriveKey(logSecret, 'push'),
    feedEntry: (association, bookingId) => hmac(keys.feedEntry, canonicalJson([association, bookingId])),
    paperAddress: (association, ...about) => hmac(keys.paperAddress, canonicalJson([association, ...about])),
    messagesPage: (association, personId) =>
      hmac(keys.messagesPage, canonicalJson([association, personId])).slice(0, 16),
    hash: (text) => createHmac('sha256', keys.command).update(text).digest(),
    fingerprint: (input) => hmac(keys.fingerprint, input),
    identityKey: (association, issuer, subject) => hmac(keys.identity, canonicalJson([association, issuer, subject])),
    legalIdentityKey: (association, number) =>
      hmac(keys.legalIdentity, canonicalJson([association, normalRegistrationNumber(number)])),
  };
}

/** Crockford's 32 characters, without I, L, O and U. */
const codeLetters = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';

/** Keeps only the letters and digits, in upper case. This must never change, since ids in the log depend on it. */
const normalRegistrationNumber = (number: string): string =>
  number
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[^\p{L}\p{N}]/gu, '');

/** Derives the key for one purpose. The text of a purpose must never change, since ids in the log depend on it. */
export const deriveKey = (secret: Uint8Array, purpose: string): KeyObject =>
  createSecretKey(Buffer.from(hkdfSync('sha256', secret, '', `jointly/1/${purpose}`, 32)));

/** The bytes that precede the 32 bytes of an Ed25519 key in PKCS #8. */
const ed25519Prefix = Buffer.from('302e020100300506032b657004220420', 'hex');

export const signingKey = (seed: KeyObject): KeyObject =>
  createPrivateKey({ key: Buffer.concat([ed25519Prefix, seed.export()]), format: 'der', type: 'pkcs8' });

export const hmac = (key: KeyObject, input: string): string =>
  createHmac('sha256', key).update(input).digest('base64url');
