import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { EventData, ResolvedEvent } from '@eventstore/db-client';
import { formatVersion, orThrow, parseStreamId, readLeafBody } from '@jointly/kernel/without-schemas';
import type { EventId, EventMetadata, Instant, JsonObject, StoredEvent, StreamId } from '@jointly/kernel';
import { attempt } from 'es-toolkit';
import { v5 as uuidV5 } from 'uuid';
import { appendLimit, textLimit } from '../../append-size';
import { ForeignEvent } from '../errors';

// Converts events between our stored form and the "wire" form, in which EventStoreDB's client sends and returns them.

/** An event as the client returns it. */
export type Recorded = NonNullable<ResolvedEvent['event']>;

/** The event's metadata as it is sent, with EventStoreDB's own names for correlation and causation. */
type WireMetadata = Omit<EventMetadata, 'correlationId' | 'causationId'> & {
  readonly $correlationId: string;
  readonly $causationId: string;
  readonly v: typeof formatVersion;
  readonly eventId: string;
  readonly schemaVersion: number;
  readonly occurredAt: string;
  readonly recordedAt: string;
};

// This UUID namespace must never change, since the ids in every log are derived from it.
const namespace = '0d0c4b8e-6a53-5f6e-9b7c-1f3f6f0a2c45';

/**
 * The id of an event on the server, derived from its bytes. The server treats two appends as one if their ids are the
 * same, so the ids must be equal exactly if the bytes are. The event's own id is not suitable: if two servers decide
 * the same command, their events have the same id but different random salts. The slower server has to be told that it
 * was not first.
 */
export const wireId = (body: string): string => uuidV5(Buffer.from(body), namespace);

/**
 * Converts the events of an append to the wire form. They are compressed only if the append would otherwise be too
 * large for the server.
 * @param bodies the canonical texts of the events; they contain no BigInt
 */
export function toWire(bodies: readonly string[]): EventData[] {
  const isTooLong = Buffer.byteLength(bodies.join('')) > appendLimit;
  return bodies.map((body) => (isTooLong ? compress(asJson(body)) : asJson(body)));
}

/** Compresses an event's data and metadata together. Servers from 24.10.4 on count both towards their size limit. */
const compress = ({ data, metadata, ...event }: EventData): EventData => ({
  ...event,
  contentType: 'application/octet-stream',
  data: deflateRawSync(JSON.stringify({ data, metadata })),
  metadata: {},
});

/** Undoes `compress`. It returns an empty object for bytes that are not compressed JSON. */
function decompress(bytes: Uint8Array): { readonly data?: unknown; readonly metadata?: unknown } {
  const [, content] = attempt(
    () => JSON.parse(inflateRawSync(bytes, { maxOutputLength: textLimit }).toString()) as object,
  );
  return content ?? {};
}

function asJson(body: string): EventData {
  const { eventId, type, schemaVersion, occurredAt, recordedAt, data, metadata } = readLeafBody(body);
  const { correlationId, causationId, ...rest } = metadata;
  const wire: WireMetadata = {
    $correlationId: correlationId,
    $causationId: causationId,
    v: formatVersion,
    eventId,
    schemaVersion,
    occurredAt,
    recordedAt,
    ...rest,
  };
  return { id: wireId(body), contentType: 'application/json', type, data, metadata: { ...wire } };
}

/**
 * Whether the stream belongs to an association. Other streams are those of the server itself, of other applications and
 * of the whole log, such as `log-identity`.
 */
export function isOurs(stream: string): boolean {
  try {
    parseStreamId(stream);
    return true;
  } catch {
    return false;
  }
}

/** Returns the event exactly as it was appended, so that its hash stays the same. @throws ForeignEvent */
export function fromWire(recorded: Recorded): StoredEvent {
  const { streamId, revision, type } = recorded;
  const { data, metadata } = recorded.isJson ? recorded : decompress(recorded.data);
  const rejectAsForeign = (why: string): never => {
    throw new ForeignEvent(streamId, revision, why);
  };
  // The client returns unreadable JSON as a string, without an error.
  if (!isObject(data)) return rejectAsForeign('its data is no JSON object');
  if (!isObject(metadata)) return rejectAsForeign('its metadata is no JSON object');
  const wire = metadata as unknown as WireMetadata;
  const { $correlationId, $causationId, v, eventId, schemaVersion, occurredAt, recordedAt, ...rest } = wire;
  const texts = [$correlationId, $causationId, eventId, occurredAt, recordedAt, rest.salt];
  if (texts.some((text) => typeof text !== 'string') || !Number.isSafeInteger(schemaVersion))
    return rejectAsForeign('its metadata is not complete');
  if (v !== formatVersion) return rejectAsForeign(`its format ${String(v)} is not known to this build`);
  return {
    eventId: eventId as EventId,
    stream: streamId as StreamId,
    association: parseStreamId(streamId).association,
    revision: Number(revision),
    type,
    schemaVersion,
    occurredAt: occurredAt as Instant,
    recordedAt: recordedAt as Instant,
    data: data as JsonObject,
    metadata: { ...rest, correlationId: $correlationId, causationId: $causationId },
  };
}

/** The position of an event that was read from the whole log. Only reads of a single stream may leave it out. */
export const requirePosition = (event: Recorded): bigint => orThrow(event.position, 'the position of an event').commit;

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Uint8Array);
