import { randomUUID } from 'node:crypto';
import type { Connection } from '../client/connection';
import { CallFailed } from '../errors';

/**
 * Papers, such as photos and PDFs, are kept in a folder or a bucket that all servers must share. A file with a unique
 * name marks that place, and this stream holds the name. The stream belongs to no association, so its
 * event is in no copy or export of the log.
 */
const papersStream = 'log-papers';

/** Returns the name of the marking file, if one is stored. A proposed name is stored first if there is none yet. */
export async function markOfPapers(connection: Connection, proposed?: string): Promise<string | undefined> {
  if (proposed !== undefined) {
    const event = { type: 'PapersMarked', data: { name: proposed }, metadata: {} };
    // With -1, the database refuses the event if the stream exists already.
    await connection.appendEvents(papersStream, -1, [{ id: randomUUID(), contentType: 'application/json', ...event }]);
  }
  const [first] = await connection.readStream(papersStream, 0, 1);
  if (proposed !== undefined && !first)
    throw new CallFailed('a read of the mark of papers', 'another server is still writing it');
  return (first?.data as { readonly name: string } | undefined)?.name;
}
