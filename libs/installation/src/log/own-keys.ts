import { upToHead, type EventFeed } from '@jointly/event-store';
import { collectKeyIds, type KeyStore } from '@jointly/privacy';

/**
 * Checks that the keys belong to the log, by the key of the log's first sealed field. With other keys nobody could sign
 * in, and the installation would look new. Keys that do not belong to it are closed.
 * @throws UnknownKey
 */
export async function requireOwnKeys(log: EventFeed, keys: KeyStore): Promise<void> {
  try {
    for await (const { events } of upToHead(log, 0n)) {
      // The first batch is enough: people are entered before an association is founded, and their names are sealed.
      const [first] = events.flatMap(({ data }) => collectKeyIds(data));
      if (first !== undefined) keys.find(first);
      return;
    }
  } catch (error) {
    keys.close();
    throw error;
  }
}
