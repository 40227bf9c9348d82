import { randomUUID } from 'node:crypto';
import type { Connection } from '../client/connection';

/**
 * The stream with the name of a file, by which servers recognise the place where papers are kept. Like `log-identity`,
 * its name is no stream id, so its event is in no copy or export of the log.
 */
const papersStream = 'log-papers';

/** Returns the name, if a server has proposed one. The first proposal counts. */
export async function markOfPapers(connection: Connection, proposed?: string): Promise<string | undefined> {
  if (proposed !== undefined) {
    const event = { type: 'PapersMarked', data: { name: proposed }, metadata: {} };
    // With -1, the database refuses the event if the stream exists already.
    await connection.appendEvents(papersStream, -1, [{ id: randomUUID(), contentType: 'application/json', ...event }]);
  }
  const [first] = await connection.readStream(papersStream, 0, 1);
  return (first?.data as { readonly name: string } | undefined)?.name;
}
