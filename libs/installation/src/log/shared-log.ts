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

/** Opens a log on EventStoreDB with the keys beside it. @throws the errors of openEventStoreDb and openSharedKeys */
export async function openSharedLog(options: Options, place: KeyPlace) {
  // `openEventStoreDb` calls `openKeys` first, which sets this.
  let keys!: SharedKeys;
  const log = await openEventStoreDb({
    ...options,
    async openKeys(records, isNew) {
      keys = await openSharedKeys(records, { ...place, isNew });
      // There was a log before. An empty one would hide its loss.
      if (isNew && !keys.unused) throw new LogMissing('the database that JOINTLY_EVENT_STORE_URL names');
      return keys;
    },
    beforeCopy: (remoteLog) => options.beforeCopy(remoteLog, keys),
  });
  // If there are no keys beside the log yet, all servers will get those of this one. So they must belong to the log.
  if (keys.areFirst) await requireOwnKeys(log, keys.store);
  const store = withKeys(log, keys);
  const clockAhead = (): number => log.clockAhead;
  const markOfPapers = (proposed?: string) => log.markOfPapers(proposed);
  // `ownFirst` lets each server carry out what follows from its own events. It needs the age of events, which a clock
  // that is set by hand does not tell.
  const storeAndFeed = options.clock === 'wall' ? ownFirst(store, log) : { store, feed: log };
  return { keys, clockAhead, markOfPapers, ...storeAndFeed };
}

const listKeyIds = (events: readonly StoredEvent[]): string[] => events.flatMap(({ data }) => collectKeyIds(data));

/** Events are written after their keys, and read only once their keys are known here. */
const withKeys = (log: EventStoreDbLog, keys: SharedKeys): EventStore => ({
  identity: log.identity,
  soleWriter: log.soleWriter,
  head: () => log.head(),
  status: () => log.status(),
  close: () => log.close(),
  // The copy gets an event only after its keys, so none have to be fetched.
  copyAt: (position) => log.copyAt(position),
  async append(append) {
    const needed = listKeyIds(append.events);
    await keys.settled(needed);
    // Another server made a key for the same person at the same time, so the command is decided again with that one.
    if (!needed.every((id) => keys.store.has(id)))
      throw new RevisionConflict(append.stream, append.expected, undefined);
    return log.append(append);
  },
  async *readStream(...place) {
    for await (const page of log.readStream(...place)) {
      await keys.fetch(listKeyIds(page));
      yield page;
    }
  },
});
