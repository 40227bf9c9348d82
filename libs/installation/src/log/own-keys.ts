import { upToHead, type EventFeed } from '@jointly/event-store';
import { collectKeyIds, type KeyStore } from '@jointly/privacy';

/**
 * Checks that the key store belongs to the log: it must know the key of the log's first encrypted field. With the keys
 * of another log, nobody could sign in, and the installation would look new. The key store is closed if the check
 * fails.
 * @throws UnknownKey
 */
export async function requireOwnKeys(log: EventFeed, keys: KeyStore): Promise<void> {
  try {
    for await (const { events } of upToHead(log, 0n)) {
      // The first batch is enough: people are entered before an association is founded, and their names are sealed.
      const [firstKeyId] = events.flatMap(({ data }) => collectKeyIds(data));
      // `find` throws `UnknownKey` if the store never had the key.
      if (firstKeyId !== undefined) keys.find(firstKeyId);
      return;
    }
  } catch (error) {
    keys.close();
    throw error;
  }
}
