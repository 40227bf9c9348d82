import { randomUUID } from 'node:crypto';
import type { TypesRecord } from '../agreed-types';
import type { Connection } from '../client/connection';

/**
 * The stream in which servers agree on the event types that may be written. The stream belongs to no association,
 * so its events get no sequence number and are in no copy or export of the log.
 */
const typesStream = 'log-event-types';
const pageSize = 1_000;

export async function readTypes(connection: Connection, from: number): Promise<TypesRecord[]> {
  const events = await connection.readStream(typesStream, from, pageSize);
  return events.map(({ type, data }) => ({ ...(data as Pick<TypesRecord, 'names'>), type }) as TypesRecord);
}

/** Writes a record with the number `next`. Returns false if another server has written a record with that number. */
export async function appendTypes(connection: Connection, next: number, record: TypesRecord): Promise<boolean> {
  const { type, names } = record;
  const event = { id: randomUUID(), contentType: 'application/json' as const, type, data: { names }, metadata: {} };
  return (await connection.appendEvents(typesStream, next - 1, [event])).is === 'written';
}

const checkEveryMs = 2_000;

/**
 * Starts a timer that rejects other servers' proposals of event types that this server can't read. A server must
 * propose new event types before it writes them. The timer reads the stream itself, since the subscription may be
 * interrupted or far behind.
 */
export function rejectUnreadable(connection: Connection, readableTypes: readonly string[]): void {
  /** The number of the last known record, which is read again each time. */
  let lastRecordNumber = 0;
  const checkLatestRecord = async (): Promise<void> => {
    const records = await readTypes(connection, lastRecordNumber);
    lastRecordNumber += Math.max(0, records.length - 1);
    const { type, names = [] } = records.at(-1) ?? {};
    const unreadableTypes = names.filter((name) => !readableTypes.includes(name));
    if (type === 'TypesProposed' && unreadableTypes.length > 0)
      await appendTypes(connection, lastRecordNumber + 1, { type: 'TypesRejected', names: unreadableTypes });
  };
  setInterval(() => void checkLatestRecord().catch(() => undefined), checkEveryMs).unref();
}
