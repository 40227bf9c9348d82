import { parse, stringify, v5 as uuidV5 } from 'uuid';
import { canonicalJson } from './json';
import { orThrow } from './or-throw';

type Brand<T, Name extends string> = T & { readonly __brand: Name };

/**
 * The id of an association, which is the tenant: lower-case letters, digits and `_`. It is part of the name of every
 * stream.
 */
export type AssociationId = Brand<string, 'AssociationId'>;
/** `<category>-<association>.<id>`. The association in the name keeps tenants apart. */
export type StreamId = Brand<string, 'StreamId'>;
export type CommandId = Brand<string, 'CommandId'>;
export type EventId = Brand<string, 'EventId'>;
/** A pseudonym. It never contains a name, a phone number or other personal data. */
export type PersonId = Brand<string, 'PersonId'>;
export type EnterpriseId = Brand<string, 'EnterpriseId'>;

/** The association of everything that exists before any association does, such as the installation's operators. */
export const platform = 'platform' as AssociationId;

/** The actor where no person acts: for deadlines, process managers and the installation itself. */
export const systemActor = 'system' as PersonId;

/** Whether this is the id of an enterprise, a person or a supplier. Their names are encrypted in the log. */
export const isPartyId = (id: string): boolean => /^(enterprise|person|supplier)_/.test(id);

// Must never change: every id in every log is derived from it.
const namespace = parse('6b5f0f1e-4c64-5d0b-9a3e-6f8d2f0c7a11');

export const idPattern = /^[a-z][a-z0-9_]{0,63}$/;
/** Matches a stream's name, such as "bulkPurchase-kaffa.seed". The groups are category, association and id. */
export const streamPattern = /^([a-z][A-Za-z0-9]*)-([a-z][a-z0-9_]{0,63})\.([A-Za-z0-9_-]{1,80})$/;

/** @throws RangeError when `id` can't be an association's id */
export function associationId(id: string): AssociationId {
  if (!idPattern.test(id)) throw new RangeError(`"${id.slice(0, 80)}" is not the id of an association.`);
  return id as AssociationId;
}

/** @throws RangeError when a part contains a character that separates the parts of the name */
export function streamId(category: string, association: AssociationId, id: string): StreamId {
  const stream = `${category}-${association}.${id}`;
  if (!streamPattern.test(stream)) throw new RangeError(`"${stream.slice(0, 200)}" is not a stream's name.`);
  return stream as StreamId;
}

type StreamParts = { readonly category: string; readonly association: AssociationId; readonly id: string };

/** The folds of one event ask for the same stream many times. */
let lastParsed: { readonly stream: string; readonly parts: StreamParts } | undefined;

/** The parts of a stream's name. @throws RangeError when the text is no stream name */
export function parseStreamId(stream: string): StreamParts {
  if (!lastParsed || lastParsed.stream !== stream) lastParsed = { stream, parts: splitStreamId(stream) };
  return lastParsed.parts;
}

/** This is faster than `parseStreamId`, since it checks nothing. */
export const getStreamAssociation = (stream: StreamId): AssociationId =>
  stream.slice(stream.indexOf('-') + 1, stream.indexOf('.')) as AssociationId;

function splitStreamId(stream: string): StreamParts {
  const match = streamPattern.exec(stream);
  const category = match?.[1];
  const association = match?.[2];
  const id = match?.[3];
  if (!category || !association || !id) throw new RangeError(`"${stream.slice(0, 200)}" is not a stream's name.`);
  return { category, association: association as AssociationId, id };
}

const utf8 = new TextEncoder();
/** Derives a UUID that is always the same for the same parts. */
const derive = (...parts: readonly string[]): string => uuidV5(utf8.encode(canonicalJson(parts)), namespace);

/**
 * HMAC-SHA-256 with a secret that is stored apart from the log. Without the secret, nobody can find a text by guessing
 * it.
 */
export type KeyedHash = (text: string) => Uint8Array;

/**
 * Derives the id of a command. The id is the same when the same person repeats the same operation on the same subject,
 * such as a stream, with the same idempotency key.
 *
 * The subject is included because people reuse one idempotency key for two subjects. The events of both commands would
 * otherwise get the same ids. People also write names into idempotency keys, so the id is made with a keyed hash. The
 * first 16 bytes of the hash are written as a UUID of version 8.
 */
export function commandId(
  hash: KeyedHash,
  association: AssociationId,
  actor: PersonId,
  operation: string,
  key: string,
  subject = '',
): CommandId {
  const bytes = hash(canonicalJson(['command', association, actor, operation, subject, key])).slice(0, 16);
  // Sets the bits for the version (8) and the variant of a UUID.
  bytes[6] = (orThrow(bytes[6], 'the version byte of a UUID') & 0x0f) | 0x80;
  bytes[8] = (orThrow(bytes[8], 'the variant byte of a UUID') & 0x3f) | 0x80;
  return stringify(bytes) as CommandId;
}

/** The id of a command's n-th event. A repeated command writes the same ids. */
export const eventId = (command: CommandId, index: number): EventId =>
  derive('event', command, String(index)) as EventId;

/** The id of an event that follows from no command but from a deadline that passed. */
export const deadlineEventId = (stream: StreamId, deadline: string, due: string): EventId =>
  derive('deadline', stream, deadline, due) as EventId;

/**
 * The id of a thing that a command creates. It is derived from the command, so that even a very late repetition finds
 * the existing thing. `part` distinguishes several new things of one command.
 */
export const newId = (prefix: string, command: CommandId, part = ''): string =>
  `${prefix}_${derive('entity', command, prefix, part).replaceAll('-', '')}`;

/** Returns the function that gives new things of one kind their ids. */
export const defineIdKind =
  (prefix: string) =>
  (command: CommandId): string =>
    newId(prefix, command);

/**
 * The id of a part of an entity, such as one member's charge in an allocation. It is the same each time it is derived.
 */
export const partId = (prefix: string, whole: string, part: string): string =>
  `${prefix}_${derive('part', whole, prefix, part).replaceAll('-', '')}`;
