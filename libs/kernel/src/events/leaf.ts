// An event as text: the log hashes and stores it in this form, which docs/reference/log-format.md defines.
import { NamedError } from '../named-error';
import type { StoredEvent } from './event';
import { canonicalJson } from '../values/json';

/** The version of everything that docs/reference/log-format.md defines. A reader refuses a version that it does not know. */
export const formatVersion = 1;

/** An event of a format that this build does not know. */
export class UnknownEventFormat extends NamedError {
  constructor({ stream, revision }: Pick<StoredEvent, 'stream' | 'revision'>, format: unknown) {
    super(
      `Revision ${revision} of ${stream} has the format ${String(format)}, which this build does not know. Run a newer build.`,
    );
  }
}

/**
 * Writes an event as the canonical JSON of `[place, rest]`. The hash of this text is the event's leaf in the log's hash
 * tree. The sequence number, the store's position and the store's own time are left out, so that the leaf stays the
 * same when the log moves to another store.
 */
export function leafBody(event: StoredEvent): string {
  const { association, stream, revision, eventId, type, schemaVersion, occurredAt, recordedAt, data, metadata } = event;
  return canonicalJson([
    { v: formatVersion, association, stream, revision, recordedAt },
    { eventId, type, schemaVersion, occurredAt, data, metadata },
  ]);
}

/** Where an event stands in the log. It is shown even if the rest of the event is hidden. */
export type EventPlace = Pick<StoredEvent, 'association' | 'stream' | 'revision' | 'recordedAt'>;

/** Everything else in a leaf body. */
export type EventContent = Omit<StoredEvent, keyof EventPlace>;

/** The event with this leaf body. @throws UnknownEventFormat */
export function readLeafBody(body: string): StoredEvent {
  const [place, rest] = JSON.parse(body) as [EventPlace & { v: number }, EventContent];
  if (place.v !== formatVersion) throw new UnknownEventFormat(place, place.v);
  return joinEventParts(place, rest);
}

/**
 * Joins the two halves of a leaf body. It sets the fields one by one, so that all event objects have the same hidden
 * class. V8 reads such objects much faster than ones made by spreading.
 */
export function joinEventParts(
  { association, stream, revision, recordedAt }: EventPlace,
  { eventId, type, schemaVersion, occurredAt, data, metadata }: EventContent,
): StoredEvent {
  return { association, stream, revision, recordedAt, eventId, type, schemaVersion, occurredAt, data, metadata };
}
