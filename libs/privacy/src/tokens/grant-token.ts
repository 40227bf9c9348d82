// Tokens that give access to a calendar feed, or keep a person signed in.
import type { KeyObject } from 'node:crypto';
import {
  canonicalJson,
  instant,
  type AssociationId,
  type EnterpriseId,
  type Instant,
  type PersonId,
} from '@jointly/kernel';
import { unwrap, wrap } from '../gcm';

/**
 * The access that the address of a calendar feed gives. The feed shows the calendar of the asset or enterprise in `of`,
 * and is read with the rights of `person`.
 */
export interface FeedGrant {
  readonly association: AssociationId;
  readonly person: PersonId;
  readonly of: { readonly kind: 'ASSET' | 'ENTERPRISE'; readonly id: string };
  /** The mandate that the access depends on; absent where it depends on a role of the person. */
  readonly under?: { readonly enterpriseId: EnterpriseId; readonly mandateId: string };
  /** Exclusive. */
  readonly expiresAt: Instant;
}

/** A person who signed in by a code: the login that the code was linked to, and since when. */
export interface SessionGrant {
  readonly id: string;
  readonly association: AssociationId;
  readonly person: PersonId;
  readonly subject: string;
  readonly since: Instant;
  /** The end of the cookie or of the access token. Exclusive. */
  readonly expiresAt: Instant;
}

/** Turns a grant into opaque text and back. Anybody who has the text has the access that was granted. */
export interface GrantTokens<Grant> {
  /** The text is base64url. */
  encode(grant: Grant): string;
  /** Returns undefined for text that this installation did not issue. */
  decode(token: string): Grant | undefined;
}

/** How a grant is written as bytes before it is encrypted. */
interface Codec<Grant> {
  write(grant: Grant): Buffer;
  read(bytes: Buffer): Grant;
}

const asJson: Codec<SessionGrant> = {
  write: (grant) => Buffer.from(canonicalJson({ ...grant })),
  read: (bytes) => JSON.parse(bytes.toString()) as SessionGrant,
};

/**
 * Makes the functions that encrypt a grant into a token and decrypt it again. All servers of an installation share the
 * key, so each can read what another issued. A token can only be read for the `purpose` that it was issued for.
 */
function createGrantTokens<Grant>(key: KeyObject, purpose: string, { write, read }: Codec<Grant>): GrantTokens<Grant> {
  return {
    encode: (grant) => wrap(key, write(grant), canonicalJson([purpose])).toString('base64url'),
    decode: (token) => {
      try {
        return read(unwrap(key, Buffer.from(token, 'base64url'), canonicalJson([purpose])));
      } catch {
        return undefined;
      }
    },
  };
}

/** Each of these words is written as one byte: its place in this list, from 1. Addresses depend on the order. */
// oxlint-disable-next-line jointly/no-hand-written-prefix -- the list is part of addresses that were sent out
const packedWords = ['person_', 'enterprise_', 'mandate_', 'asset_', 'ENTERPRISE'];

const idOrWord = new RegExp(`[0-9a-f]{32}|${packedWords.join('|')}`, 'g');

/** Packs those words, and the 32 hexadecimal digits of each id into a zero byte and 16 bytes. */
function packIds(text: string): Buffer {
  const packedText = text.replace(idOrWord, (found) => {
    const place = packedWords.indexOf(found) + 1;
    return String.fromCharCode(place) + (place === 0 ? Buffer.from(found, 'hex').toString('latin1') : '');
  });
  // In latin1, a character is one byte.
  return Buffer.from(packedText, 'latin1');
}

function unpackIds(bytes: Buffer): string {
  return bytes
    .toString('latin1')
    .replace(/\0([^]{16})|[^ -~]/g, (byte, id: string | undefined) =>
      id ? Buffer.from(id, 'latin1').toString('hex') : (packedWords[byte.charCodeAt(0) - 1] ?? byte),
    );
}

/** The values of a feed's grant, in the order in which they are written. */
type FeedGrantFields = [
  association: AssociationId,
  person: PersonId,
  kind: FeedGrant['of']['kind'],
  id: string,
  expiryText: string,
  enterpriseId?: EnterpriseId,
  mandateId?: string,
];

/**
 * Writes a feed's grant as its values with spaces between them. Some calendar programs take addresses of 255 characters
 * at most, so ids are packed, and the mandate's enterprise is left empty if the feed is about it.
 */
const asShortText: Codec<FeedGrant> = {
  write: ({ association, person, of, under, expiresAt }) => {
    const expiryText = Date.parse(expiresAt).toString(36);
    const fields = [association, person, of.kind, of.id, expiryText];
    if (under) fields.push(under.enterpriseId === of.id ? '' : under.enterpriseId, under.mandateId);
    return packIds(fields.join(' '));
  },
  read: (bytes) => {
    // Addresses that were issued earlier are JSON.
    const isJson = bytes.toString('latin1', 0, 1) === '{';
    if (isJson) return JSON.parse(bytes.toString()) as FeedGrant;
    const fields = unpackIds(bytes).split(' ') as FeedGrantFields;
    const [association, person, kind, id, expiryText, enterpriseId, mandateId] = fields;
    return {
      association,
      person,
      of: { kind, id },
      expiresAt: instant(parseInt(expiryText, 36)),
      ...(mandateId && { under: { enterpriseId: (enterpriseId || id) as EnterpriseId, mandateId } }),
    };
  },
};

export const feedTokens = (key: KeyObject): GrantTokens<FeedGrant> =>
  createGrantTokens(key, 'calendar-feed', asShortText);
export const sessionTokens = (key: KeyObject): GrantTokens<SessionGrant> => createGrantTokens(key, 'session', asJson);
export const accessTokens = (key: KeyObject): GrantTokens<SessionGrant> =>
  createGrantTokens(key, 'access-token', asJson);
