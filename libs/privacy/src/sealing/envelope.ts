// Encrypts single personal fields of events.
import { createHmac, createSecretKey, type KeyObject } from 'node:crypto';
import { canonicalJson, NamedError, type JsonValue, type SealedField, type SealPlace } from '@jointly/kernel';
import { decrypt, encrypt, newNonce } from '../gcm';
import { keyIdOf } from '../keys/key-store';

/**
 * Sealed values are padded to a multiple of this many bytes, so that their length does not reveal a price or an erased
 * name.
 */
const blockBytes = 64;

/** A sealed value was altered, moved to another event, or opened with the wrong key. */
export class BrokenSeal extends NamedError {
  constructor(field: SealedField, place: SealPlace) {
    super(`The sealed value ${field.path} of event ${place.eventId} in ${place.stream} is not what was sealed there.`);
  }
}

export interface Sealing {
  /** The key of the person or enterprise whose data it is. */
  readonly secret: KeyObject;
  readonly path: string;
  readonly schemaVersion: number;
  readonly place: SealPlace;
}

/**
 * Encrypts a value with a key of its own, and returns it in the form that the log stores.
 * @param nonce passed only when the tests' golden files are written, which must be the same each time
 * @throws NotCanonical
 */
export function sealValue(value: JsonValue, sealing: Sealing, nonce = newNonce()): SealedField {
  const { secret, path, schemaVersion, place } = sealing;
  const header = { v: 1, keyId: keyIdOf(secret), path, schemaVersion } as const;
  const key = fieldKey(header, secret, place);
  const ciphertext = encrypt(key, nonce, pad(Buffer.from(canonicalJson(value))), boundTo(header, place));
  return {
    ...header,
    fieldKeyId: keyIdOf(key),
    nonce: nonce.toString('base64url'),
    ciphertext: ciphertext.toString('base64url'),
  };
}

/**
 * Decrypts a sealed field.
 * @param key the key of this one field, as `fieldKey` derives it
 * @throws BrokenSeal
 */
export const openField = (field: SealedField, key: KeyObject, place: SealPlace): JsonValue =>
  openBoundField(field, key, place, boundTo(field, place));

/**
 * Decrypts a sealed field with the key of its subject. This is faster than `fieldKey` followed by `openField`.
 * @throws BrokenSeal
 */
export function openWithSubjectKey(field: SealedField, secret: KeyObject, place: SealPlace): JsonValue {
  const binding = boundTo(field, place);
  return openBoundField(field, deriveKeyBytes(secret, binding), place, binding);
}

function openBoundField(field: SealedField, key: KeyObject | Buffer, place: SealPlace, binding: string): JsonValue {
  if (keyIdOf(key) !== field.fieldKeyId) throw new BrokenSeal(field, place);
  try {
    const nonce = Buffer.from(field.nonce, 'base64url');
    const ciphertext = Buffer.from(field.ciphertext, 'base64url');
    return JSON.parse(unpad(decrypt(key, nonce, ciphertext, binding)).toString()) as JsonValue;
  } catch {
    throw new BrokenSeal(field, place);
  }
}

type Header = Pick<SealedField, 'v' | 'keyId' | 'path' | 'schemaVersion'>;

/**
 * The key of one field, derived from its subject's key. With it, one name can be shown and proven without revealing
 * anything else about that person.
 */
export const fieldKey = (field: Header, secret: KeyObject, place: SealPlace): KeyObject =>
  createSecretKey(deriveKeyBytes(secret, boundTo(field, place)));

const deriveKeyBytes = (secret: KeyObject, binding: string): Buffer =>
  createHmac('sha256', secret).update(`jointly/1/field${binding}`).digest();

/**
 * The text that binds a ciphertext to its header and its event. It must never change, or stored fields can't be opened.
 * A value that is left out of it could be changed unnoticed.
 */
const boundTo = ({ v, keyId, path, schemaVersion }: Header, { stream, eventId }: SealPlace): string =>
  canonicalJson({ v, keyId, path, schemaVersion, stream, eventId });

/** Padding by ISO/IEC 7816-4: one byte 0x80, then zeros. */
function pad(plaintext: Buffer): Buffer {
  const padded = Buffer.alloc(Math.ceil((plaintext.length + 1) / blockBytes) * blockBytes);
  plaintext.copy(padded);
  padded[plaintext.length] = 0x80;
  return padded;
}

const unpad = (padded: Buffer): Buffer => padded.subarray(0, padded.lastIndexOf(0x80));
