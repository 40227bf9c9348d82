import { deflateRawSync } from 'node:zlib';
import { sumBy } from 'es-toolkit';
import {
  leafBody,
  parseStreamId,
  type AssociationId,
  type EventId,
  type StoredEvent,
  type StreamId,
} from '@jointly/kernel';
import { appendLimit, textLimit } from './append-size';
import { AppendTooLarge, InvalidAppend } from './errors';
import type { Append } from './port';

/** An append with its events as text (`bodies`). Exactly this text is stored and hashed. */
export interface RecordedAppend {
  readonly stream: StreamId;
  readonly association: AssociationId;
  /** The revision of the stream's last event before this append, or `noStream`. */
  readonly expected: number;
  readonly eventIds: readonly EventId[];
  readonly bodies: readonly string[];
  readonly bytes: number;
}

/**
 * Checks an append, and turns its events into the text that is stored. Every adapter does this before it writes.
 * @throws InvalidAppend, AppendTooLarge, NotCanonical
 */
export function record({ stream, expected, events }: Append): RecordedAppend {
  const { association } = parseStreamId(stream);
  if (events.length === 0) throw new InvalidAppend(stream, 'it holds no event');
  const eventIds: EventId[] = [];
  const bodies: string[] = [];
  let bytes = 0;
  for (const event of events) {
    checkPlace(event, stream, association, expected + 1 + bodies.length);
    const body = leafBody(event);
    bytes += Buffer.byteLength(body);
    eventIds.push(event.eventId);
    bodies.push(body);
  }
  checkSize(`The append to ${stream}`, bytes, textLimit);
  if (bytes > appendLimit) checkSize(`The compressed append to ${stream}`, sumBy(bodies, compressedBytes), appendLimit);
  if (new Set(eventIds).size < eventIds.length) throw new InvalidAppend(stream, 'two of its events have one id');
  return { stream, association, expected, eventIds, bodies, bytes };
}

function checkPlace(event: StoredEvent, stream: StreamId, association: AssociationId, revision: number): void {
  if (event.stream !== stream) throw new InvalidAppend(stream, `it holds an event of ${event.stream}`);
  if (event.association !== association) throw new InvalidAppend(stream, `it holds an event of ${event.association}`);
  if (event.revision !== revision)
    throw new InvalidAppend(stream, `it holds revision ${event.revision} where ${revision} follows`);
}

function checkSize(subject: string, bytes: number, limit: number): void {
  if (bytes > limit) throw new AppendTooLarge(subject, bytes, limit);
}

const compressedBytes = (body: string): number => deflateRawSync(body).length;
