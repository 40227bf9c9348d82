import {
  LogMissing,
  openEventStoreDb,
  RevisionConflict,
  type EventFeed,
  type EventStore,
  type EventStoreDbLog,
  type EventStoreDbOptions,
} from '@jointly/event-store';
import type { StoredEvent } from '@jointly/kernel';
import { collectKeyIds, openSharedKeys, type Keys, type SharedKeys } from '@jointly/privacy';
import { ownFirst } from '@jointly/processes';
import { requireOwnKeys } from './own-keys';

interface Options extends Omit<EventStoreDbOptions, 'openKeys' | 'beforeCopy'> {
  /** Called before this server's copy of the log is opened. */
  beforeCopy(log: Pick<EventFeed, 'identity' | 'eventAt'>, keys: Keys): Promise<void>;
}

interface KeyPlace {
  readonly directory: string;
  readonly masterKey: Uint8Array | undefined;
}

/**
 * Opens a log on EventStoreDB, and the encryption keys that its servers share through the same database.
 * @throws the errors of openEventStoreDb and openSharedKeys
 */
export async function openSharedLog(options: Options, place: KeyPlace) {
  // `openEventStoreDb` calls `openKeys` first, which sets this.
  let keys!: SharedKeys;
  const log = await openEventStoreDb({
    ...options,
    async openKeys(records, isNew) {
      keys = await openSharedKeys(records, { ...place, isNew });
      // Used keys show that there was a log before. Creating an empty log would hide that the old one is lost.
      if (isNew && !keys.unused) throw new LogMissing('the database that JOINTLY_EVENT_STORE_URL names');
      return keys;
    },
    beforeCopy: (remoteLog) => options.beforeCopy(remoteLog, keys),
  });
  // If the database has no keys yet, all servers will get this server's keys. So these keys must belong to the log.
  if (keys.areFirst) await requireOwnKeys(log, keys.store);
  const store = withKeys(log, keys);
  /** The milliseconds by which this machine's clock is ahead of the database's. */
  const clockAhead = (): number => log.clockAhead;
  /** Returns the name of the file by which servers recognise their shared folder of uploads. */
  const markOfPapers = (proposed?: string) => log.markOfPapers(proposed);
  // `ownFirst` holds the events of other servers back for some seconds, so that each server carries out the
  // consequences of its own events first. It needs the real age of events, so it is not used with a clock that is set
  // by hand.
  const storeAndFeed = options.clock === 'wall' ? ownFirst(store, log) : { store, feed: log };
  return { keys, clockAhead, markOfPapers, ...storeAndFeed };
}

const listKeyIds = (events: readonly StoredEvent[]): string[] => events.flatMap(({ data }) => collectKeyIds(data));

/**
 * Wraps the log so that events never get ahead of their encryption keys. An append waits until the other servers can
 * find its keys. A read fetches the keys of its events before it returns them.
 */
const withKeys = (log: EventStoreDbLog, keys: SharedKeys): EventStore => ({
  identity: log.identity,
  soleWriter: log.soleWriter,
  head: () => log.head(),
  status: () => log.status(),
  close: () => log.close(),
  // The copy gets an event only after its keys, so none have to be fetched.
  copyAt: (position) => log.copyAt(position),
  async append(append) {
    const neededKeyIds = listKeyIds(append.events);
    await keys.settled(neededKeyIds);
    // A key is gone if another server made a key for the same person at the same time. Reporting a conflict makes the
    // executor decide the command again, with the other server's key.
    const hasAllKeys = neededKeyIds.every((id) => keys.store.has(id));
    const unknownActualRevision = undefined;
    if (!hasAllKeys) throw new RevisionConflict(append.stream, append.expected, unknownActualRevision);
    return log.append(append);
  },
  async *readStream(...streamAndRange) {
    for await (const page of log.readStream(...streamAndRange)) {
      await keys.fetch(listKeyIds(page));
      yield page;
    }
  },
});
