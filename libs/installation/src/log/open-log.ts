import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  openSqliteEventStore,
  openSqliteFeed,
  type EventFeed,
  type EventStore,
  type EventStoreDbLog,
} from '@jointly/event-store';
import { openKeys, type Keys } from '@jointly/privacy';
import type { Logger } from 'pino';
import { embeddedLog, type InstallationSettings } from '../settings';
import { registry } from '../catalogue';
import { findPapersOfEarlierLog, PapersUnreadable } from './earlier-papers';
import type { FirstData } from './first-data';
import { listImpliedTypes } from './implied-types';
import { openSharedLog } from './shared-log';
import { statusLogger } from './status-logger';

export interface OpenLog {
  readonly store: EventStore;
  readonly feed: EventFeed;
  /** The directory from which other threads read: the log itself, or this process's copy of it. */
  readonly directory: string;
  readonly keys: Keys;
  /** The milliseconds by which this machine's clock differs from that of the log's server, if the log is on one. */
  readonly clockAhead?: () => number;
  /** For a log that several servers share: returns the name of the file that marks their shared place of papers. */
  readonly markOfPapers?: EventStoreDbLog['markOfPapers'];
}

/**
 * Opens the event log that the settings name, and its encryption keys. If the keys or the place of papers have been
 * used, the log must exist, since creating an empty log would hide that the old one is lost.
 * @param log the logger of the server's output
 * @param firstData opens the copy of the log and its read models that another server may have shared. A new server
 * starts from that copy, and need not read the whole log.
 * @throws LogLocked, LogMissing, ClockMismatch, UnknownLogFormat, InvalidEventStoreUrl, LogUnreachable, LogRefused,
 * NotACopy, CopyStopped, PapersOfEarlierLog, and the errors of openKeys and openSharedKeys
 */
export async function openLog(
  settings: InstallationSettings,
  log: Logger,
  firstData: (keys: Keys) => FirstData | undefined,
): Promise<OpenLog> {
  const { eventStoreUrl: url, dataDir, clock, masterKey: masterKeyText } = settings;
  const objectToNewLog = () => findPapersOfEarlierLog(settings).catch((error: Error) => new PapersUnreadable(error));
  const options = { clock, onStatus: statusLogger(log) };
  const keyPlace = {
    directory: join(dataDir, 'keys'),
    masterKey: masterKeyText ? Buffer.from(masterKeyText, 'base64') : undefined,
  };
  if (url === embeddedLog) {
    const directory = join(dataDir, 'log');
    // This comes before the keys are created, which a restore would then have to replace.
    const objection = existsSync(join(directory, 'log.db')) ? undefined : await objectToNewLog();
    if (objection) throw objection;
    const keys = openKeys(keyPlace.directory, keyPlace.masterKey);
    const store = await openSqliteEventStore({ directory, mustExist: !keys.unused, ...options });
    return { store, feed: openSqliteFeed(directory), directory, keys };
  }

  // The log is on EventStoreDB, and this server keeps a copy of it.
  const directory = join(dataDir, 'log-copy');
  const onMended = (repair: string): void => log.warn({ what: repair }, 'the copy of the event log was repaired');
  const onDenied = (advice: string): void => log.error({ advice }, 'the database denies this server access');
  const beforeCopy: Parameters<typeof openSharedLog>[0]['beforeCopy'] = async (remoteLog, keys) => {
    try {
      const hasDownloaded = await firstData(keys)?.take(remoteLog);
      if (hasDownloaded) log.info('this server starts with data that another one has shared');
    } catch (err) {
      log.warn({ err }, 'the data that another server has shared can’t be used; the log is read from the beginning');
    }
  };
  const sharedLog = await openSharedLog(
    { url, directory, onMended, onDenied, eventTypes, listImpliedTypes, beforeCopy, objectToNewLog, ...options },
    keyPlace,
  );
  return { ...sharedLog, directory };
}

/** Each event type that this version reads, in each of its versions. */
const eventTypes = registry
  .all()
  .flatMap(({ type, version }) => Array.from({ length: version }, (_, index) => `${type}.v${index + 1}`));
