// Personal fields of events are sealed: each is encrypted with the key of its subject, the person or enterprise whose
// data it is. Destroying that key erases the data, although the log itself never changes. This file has the types and
// schemas of sealed fields. The encryption is in libs/privacy.
import { Type, type TSchema, type Static } from '@sinclair/typebox';
import type { EventDefinition } from './event';
import type { EventId, KeyedHash, StreamId } from '../values/ids';
import type { JsonObject } from '../values/json';

/**
 * A sealed field as the log stores it: the ciphertext and what is needed to open it. Folds, snapshots and read models
 * keep this form. It is a type alias because TypeScript accepts no interface as a JsonObject.
 */
export type SealedField = {
  readonly v: 1;
  /** Names the key of the person or enterprise whose data it is, without naming them. */
  readonly keyId: string;
  /**
   * Names the key of this field alone, which is derived from the subject's key. It opens and proves this field and no
   * other.
   */
  readonly fieldKeyId: string;
  /** The path of the field when it was sealed. Upcasters may move the sealed field, but never change this. */
  readonly path: string;
  readonly schemaVersion: number;
  /** base64url */
  readonly nonce: string;
  /** base64url, authentication tag at its end */
  readonly ciphertext: string;
};

export const sealedFieldSchema = Type.Object(
  {
    v: Type.Literal(1),
    keyId: Type.String({ pattern: '^[A-Za-z0-9_-]{43}$' }),
    fieldKeyId: Type.String({ pattern: '^[A-Za-z0-9_-]{43}$' }),
    path: Type.String(),
    schemaVersion: Type.Integer({ minimum: 1 }),
    nonce: Type.String({ pattern: '^[A-Za-z0-9_-]{16}$' }),
    ciphertext: Type.String(),
  },
  { additionalProperties: false },
);

/** The schema of an event's data as the log stores it, with sealed fields in place of personal ones. */
export function asStored(schema: TSchema): TSchema {
  if (schema.sealed) return sealedFieldSchema;
  const stored: TSchema = { ...schema };
  for (const part of ['properties', 'patternProperties'] as const) {
    const fields = Object.entries((schema[part] as Record<string, TSchema> | undefined) ?? {});
    if (fields.length > 0) stored[part] = Object.fromEntries(fields.map(([name, field]) => [name, asStored(field)]));
  }
  if (schema.items) stored.items = asStored(schema.items as TSchema);
  if (schema.anyOf) stored.anyOf = (schema.anyOf as TSchema[]).map(asStored);
  return stored;
}

export const isSealed = (value: unknown): value is SealedField =>
  typeof value === 'object' && value !== null && 'ciphertext' in value && 'keyId' in value && 'nonce' in value;

/**
 * Marks a field as personal: decisions see it as plain text, and it is sealed before it is hashed and written.
 * `subject` names the sibling field that holds the id of the person or enterprise whose data it is.
 */
export const personal = <Schema extends TSchema>(schema: Schema, subject: string) =>
  Type.Unsafe<Static<Schema> | SealedField>({ ...schema, sealed: 'personal', subject });

/**
 * The event that a field is sealed into. It is authenticated with the ciphertext, so that the field can't be moved to
 * another event.
 */
export interface SealPlace {
  readonly stream: StreamId;
  readonly eventId: EventId;
}

/** A sealed field with what is needed to open it later. Read models keep this as JSON. */
export interface SealedAt {
  readonly field: SealedField;
  readonly place: SealPlace;
}

/**
 * Pairs a sealed field with the event that it was sealed into.
 * @throws TypeError for a plain value, since personal fields are sealed before an event is written
 */
export function sealedAt(value: unknown, { stream, eventId }: SealPlace): SealedAt {
  if (!isSealed(value)) throw new TypeError(`A personal field of event ${eventId} in ${stream} is not sealed.`);
  return { field: value, place: { stream, eventId } };
}

/** What the executor needs from the key store. */
export interface Sealer {
  /** Returns `data` with every personal field sealed with the key of its subject. */
  seal(definition: EventDefinition, data: JsonObject, place: SealPlace): JsonObject;
  /** Hashes idempotency keys into command ids. */
  readonly hash: KeyedHash;
  /**
   * A keyed hash, as base64url, that tells whether a repeated command has the same input. The hash also depends on the
   * key of everybody whose personal data is sealed in the command's events. Once one of these keys is destroyed, nobody
   * can find the input by guessing, and the result is undefined.
   * @param recordedData the data of the command's events
   */
  fingerprint(input: string, recordedData: readonly JsonObject[]): string | undefined;
}
