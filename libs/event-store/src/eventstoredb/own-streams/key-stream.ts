import type { KeyPage, KeyRecord } from '@jointly/kernel';
import { canonicalJson } from '@jointly/kernel/without-schemas';
import { v5 as uuidV5 } from 'uuid';
import type { Connection } from '../client/connection';
import { ForeignEvent } from '../errors';
import type { FeedItem } from '../copy/feed';
import type { Recorded } from '../client/wire-event';

/**
 * The stream in which the servers share the keys that encrypt personal fields. The stream belongs to no association, so
 * its events get no sequence number and are in no copy or export of the log.
 */
const keyStream = 'log-keys';
const keyEventType = 'KeyKept';
const pageSize = 1_000;

/** Reads one page of key records, beginning at the record number `from`. */
export async function readKeys(connection: Connection, from: number): Promise<KeyPage> {
  const events = await connection.readStream(keyStream, from, pageSize);
  const last = events.at(-1);
  return { records: events.map(parseKey), next: last ? Number(last.revision) + 1 : from };
}

/**
 * Writes keys from the record number `next` on. Returns false if another server has written a record with this number.
 * Repeating it after a lost answer writes nothing twice, since the ids follow from the content.
 */
export async function appendKeys(connection: Connection, next: number, keys: readonly KeyRecord[]): Promise<boolean> {
  const events = keys.map((data) => ({
    id: uuidV5(canonicalJson(data), uuidV5.URL),
    contentType: 'application/json' as const,
    type: keyEventType,
    data,
    metadata: {},
  }));
  return (await connection.appendEvents(keyStream, next - 1, events)).is === 'written';
}

/** Makes the server drop all records before a number at its next scavenge. Only administrators may do this. */
export const forgetKeysBefore = (connection: Connection, number: number): Promise<void> =>
  connection.truncate(keyStream, number);

/** The keys among the items of a feed. */
export function keysAmong(items: readonly FeedItem[]): KeyRecord[] {
  const keys: KeyRecord[] = [];
  for (const item of items) {
    if ('event' in item && item.event?.streamId === keyStream) keys.push(parseKey(item.event));
  }
  return keys;
}

function parseKey({ type, revision, data }: Recorded): KeyRecord {
  if (type !== keyEventType) throw new ForeignEvent(keyStream, revision, 'it holds no key');
  return data as KeyRecord;
}
