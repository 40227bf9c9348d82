import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { holdLock, LogLocked, LogRows, type LogIdentity } from '@jointly/event-store';
import { writeArchive } from './archive';
import { Contents } from './contents';
import { BackupRuns, writingTo } from './failure';
import type { LostPaper } from './lost-papers';
import type { Manifest } from './manifest';
import { openPlace } from './places/find';
import { backupName, listStoredBackups, isBackupOf, type Place } from './places/place';
import { encrypterFor } from './secret';
import type { BackupSettings, InstallationPlaces } from './settings';
import { backupFolder, changeRecord, readRecord, hashBackupTarget } from './state';
import { inWorkFolder } from './work-folder';

/** Says which installation is backed up, and where to. */
export interface BackupOrder extends BackupSettings, InstallationPlaces {
  /** A folder or a bucket. Old backups are deleted only if it is `backupTo`. */
  readonly to: string;
  readonly backupKeep: number;
  readonly version: string;
}

interface MadeBackup {
  /** Its path or address. */
  readonly path: string;
  readonly size: number;
  readonly manifest: Manifest;
  readonly lostPapers: readonly LostPaper[];
  /** The names of the old backups that were deleted. */
  readonly removed: readonly string[];
  /** Why old backups could not be deleted. */
  readonly whyNotRemoved?: string;
}

/**
 * Makes a whole backup of an installation with an embedded log. A server may be running.
 * @throws BackupFailed, and the errors of the log, the disk and the store of papers
 */
export async function createBackup(order: BackupOrder): Promise<MadeBackup> {
  const { dataDir } = order;
  const identity = readLogIdentity(dataDir);
  const lock = await writingTo(dataDir, async () => holdLock(backupFolder(dataDir))).catch((error: unknown) => {
    throw error instanceof LogLocked ? new BackupRuns() : error;
  });
  try {
    const place = openPlace(order.to, dataDir);
    const { name, ...backup } = await writeBackup(order, identity, place);
    const isDaily = order.backupTo !== undefined && openPlace(order.backupTo).shown === place.shown;
    if (isDaily || !order.backupTo) recordSuccess(order, name, backup);
    if (!isDaily) return { ...backup, removed: [] };
    return { ...backup, ...(await removeOldBackups(order, identity, place, name)) };
  } finally {
    lock.close();
  }
}

function readLogIdentity(dataDir: string): LogIdentity {
  const log = new LogRows(join(dataDir, 'log'));
  log.close();
  return log.identity;
}

async function writeBackup(order: BackupOrder, { logId, clock }: LogIdentity, place: Place) {
  const { version } = order;
  const settings = Object.keys(process.env).filter((name) => name.startsWith('JOINTLY_') && process.env[name]);
  const encrypter = encrypterFor(order.backupPublicKey);
  await place.removeDrafts((name) => isBackupOf(logId, name));
  const time = await waitForUnusedTime(place, logId);
  const name = backupName(time, logId);
  const work = join(backupFolder(order.dataDir), 'work');
  const { lastComplete } = readRecord(order.dataDir);
  const header = { version, createdAt: time.toISOString(), logId, clock, settings, lastComplete };
  const contents = new Contents(order, work, header);
  const size = await inWorkFolder(work, () => place.write(name, writeArchive(contents.entries(), encrypter)));
  return { name, path: place.shown + name, size, manifest: contents.manifest, lostPapers: contents.lostPapers };
}

/** Names count in seconds, and a backup never replaces another. */
async function waitForUnusedTime(place: Place, logId: string): Promise<Date> {
  const taken = new Set((await place.list()).map(({ name }) => name));
  let time = new Date();
  while (taken.has(backupName(time, logId))) {
    await sleep(200);
    time = new Date();
  }
  return time;
}

function recordSuccess(order: BackupOrder, name: string, backup: Pick<MadeBackup, 'manifest' | 'lostPapers'>): void {
  const missingPapers = backup.lostPapers.length;
  changeRecord(order.dataDir, {
    target: hashBackupTarget(order),
    lastGoodAt: backup.manifest.createdAt,
    failure: undefined,
    missingPapers,
    ...(missingPapers === 0 && { lastComplete: name }),
  });
}

/**
 * Deletes all but the newest `backupKeep` backups of this installation. The last backup with all papers stays too,
 * since it may have the only copy of one.
 */
async function removeOldBackups(order: BackupOrder, { logId }: LogIdentity, place: Place, newest: string) {
  const { lastComplete } = readRecord(order.dataDir);
  const removed: string[] = [];
  try {
    const names = (await listStoredBackups(place)).map(({ name }) => name);
    const ownNames = names.filter((name) => isBackupOf(logId, name)).toReversed();
    // Those with a later date than the newest were made while the clock was ahead.
    const newestFirst = [...ownNames.filter((name) => name < newest), ...ownNames.filter((name) => name > newest)];
    // The newest backup is not in this list, and counts as one of those that are kept.
    const expired = newestFirst.slice(order.backupKeep - 1).filter((name) => name !== lastComplete);
    for (const name of expired) {
      await place.remove(name);
      removed.push(name);
    }
    return { removed };
  } catch (error) {
    return { removed, whyNotRemoved: (error as Error).message };
  }
}
