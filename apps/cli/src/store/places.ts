// Opens a log where the settings say it is.
import {
  openEventStoreDb,
  openSqliteEventStore,
  openSqliteFeed,
  type EventFeed,
  type EventStore,
  type EventStoreDbOptions,
} from '@jointly/event-store';
import type { ClockKind, KeyRecords } from '@jointly/kernel';
import { openSharedKeys, type SharedKeys } from '@jointly/privacy';
import { Failure } from '@jointly/terminal';
import { keyDirectory, logDirectory, masterKeySetting } from '../options';

/** The value of the setting for a log in the data directory. */
export const embedded = 'sqlite:';

/** A log that no other process on this data directory can write to until it is closed. */
export interface HeldLog {
  readonly store: EventStore;
  readonly feed: EventFeed;
  /** The keys that are kept beside a log on EventStoreDB. */
  readonly keys?: SharedKeys;
  close(): Promise<void>;
}

/**
 * Opens the log at this address.
 * @param clock the kind of clock of a new log, if a missing log is to be created; without it, the log must exist
 */
export async function openLog(
  url: string,
  dataDir: string,
  clock?: ClockKind,
  masterKey = masterKeySetting(),
): Promise<HeldLog> {
  if (url !== embedded) return openOnDatabase(url, dataDir, { clock }, masterKey);
  const directory = logDirectory(dataDir, url);
  const store = await openSqliteEventStore({ directory, clock });
  const feed = openSqliteFeed(directory);
  return { store, feed, close: () => feed.close().then(() => store.close()) };
}

export async function openOnDatabase(
  url: string,
  dataDir: string,
  options: Pick<EventStoreDbOptions, 'clock' | 'keepsCopy'>,
  masterKey = masterKeySetting(),
): Promise<HeldLog> {
  const directory = logDirectory(dataDir, url);
  let keys!: SharedKeys;
  // `isNew` is false even if the log is created here: it is then the copy of an older log, whose keys must exist.
  const place = { directory: keyDirectory(dataDir), masterKey, isNew: false };
  const openKeys = async (records: KeyRecords) => (keys = await openSharedKeys(records, place));
  const store = await openEventStoreDb({ url, directory, openKeys, onMended: console.error, ...options });
  return { store, feed: store, keys, close: () => store.close().then(() => keys.store.close()) };
}

/**
 * Chooses source and target: one of them is the data directory and the other an EventStoreDB server. The end that is
 * not given comes from the setting, so that its password does not appear in the list of processes.
 * @throws Failure
 */
export function chooseEnds(from: string | undefined, to: string | undefined, setting: string | undefined) {
  const ends = { from: from ?? setting, to: to ?? setting };
  const isAnyEndGiven = Boolean(from) || Boolean(to);
  const embeddedEnds = [ends.from, ends.to].filter((url) => url === embedded);
  if (!isAnyEndGiven || !ends.from || !ends.to || embeddedEnds.length !== 1)
    throw new Failure(
      'One end has to be sqlite: and the other esdb://…. ' +
        'Give --from sqlite: or --to sqlite:, and set JOINTLY_EVENT_STORE_URL to the other end.',
    );
  return { from: ends.from, to: ends.to };
}

/** @throws Failure if the log is not in the data directory, since EventStoreDB has its own tools for this */
export function requireEmbedded(url: string, tool: 'back up' | 'restore'): void {
  if (url === embedded) return;
  throw new Failure(
    `The log is on EventStoreDB: ${tool} the server as its manual says, and after a restore run \`jointly store restored\`.`,
  );
}
