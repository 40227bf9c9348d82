import { randomUUID } from 'node:crypto';
import type { TypesRecord } from '../agreed-types';
import type { Connection } from '../client/connection';

/**
 * The stream in which servers agree on the event types that may be written. Like `log-identity`, its name is no stream
 * id, so its events get no sequence number and are in no copy or export of the log.
 */
const typesStream = 'log-event-types';
const pageSize = 1_000;

export async function readTypes(connection: Connection, from: number): Promise<TypesRecord[]> {
  const events = await connection.readStream(typesStream, from, pageSize);
  return events.map(({ type, data }) => ({ ...(data as Pick<TypesRecord, 'names'>), type }) as TypesRecord);
}

/** Returns false if another server has written the record with this number. */
export async function appendTypes(connection: Connection, next: number, record: TypesRecord): Promise<boolean> {
  const { type, names } = record;
  const event = { id: randomUUID(), contentType: 'application/json' as const, type, data: { names }, metadata: {} };
  return (await connection.appendEvents(typesStream, next - 1, [event])).is === 'written';
}

const checkEvery = 2_000;

/**
 * A server proposes new event types before it writes them. This rejects proposals with types that this server can't
 * read. It asks for proposals regularly, since the subscription may be interrupted or far behind.
 */
export function rejectUnreadable(connection: Connection, readable: readonly string[]): void {
  /** The number of the last known record, which is read again each time. */
  let last = 0;
  const look = async (): Promise<void> => {
    const records = await readTypes(connection, last);
    last += Math.max(0, records.length - 1);
    const { type, names = [] } = records.at(-1) ?? {};
    const unreadable = names.filter((name) => !readable.includes(name));
    if (type === 'TypesProposed' && unreadable.length > 0)
      await appendTypes(connection, last + 1, { type: 'TypesRejected', names: unreadable });
  };
  setInterval(() => void look().catch(() => undefined), checkEvery).unref();
}
