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
export interface BackupRequest extends BackupSettings, InstallationPlaces {
  /** A folder or a bucket. Old backups are deleted only if this is `backupTo`, the place of the daily backups. */
  readonly to: string;
  /** How many backups are kept. */
  readonly backupKeep: number;
  /** The version of Jointly. */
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
export async function createBackup(options: BackupRequest): Promise<MadeBackup> {
  const { dataDir } = options;
  const identity = readLogIdentity(dataDir);
  const lock = await writingTo(dataDir, async () => holdLock(backupFolder(dataDir))).catch((error: unknown) => {
    throw error instanceof LogLocked ? new BackupRuns() : error;
  });
  try {
    const place = openPlace(options.to, dataDir);
    const { name, ...backup } = await writeBackup(options, identity, place);
    // `shown` is a place's path or address. A backup to another place than the daily one does not count as the day's.
    const isPlaceOfDailyBackups = options.backupTo !== undefined && openPlace(options.backupTo).shown === place.shown;
    const hasDailyBackups = Boolean(options.backupTo);
    if (isPlaceOfDailyBackups || !hasDailyBackups) recordSuccess(options, name, backup);
    if (!isPlaceOfDailyBackups) return { ...backup, removed: [] };
    const removal = await removeOldBackups(options, identity, place, name);
    return { ...backup, ...removal };
  } finally {
    lock.close();
  }
}

function readLogIdentity(dataDir: string): LogIdentity {
  const log = new LogRows(join(dataDir, 'log'));
  log.close();
  return log.identity;
}

async function writeBackup(options: BackupRequest, { logId, clock }: LogIdentity, place: Place) {
  const { version } = options;
  const settingNames = Object.keys(process.env).filter((name) => name.startsWith('JOINTLY_') && process.env[name]);
  const encrypter = encrypterFor(options.backupPublicKey);
  await place.removeDrafts((name) => isBackupOf(logId, name));
  const time = await waitForUnusedTime(place, logId);
  const name = backupName(time, logId);
  const work = join(backupFolder(options.dataDir), 'work');
  const { lastComplete } = readRecord(options.dataDir);
  const header = { version, createdAt: time.toISOString(), logId, clock, settings: settingNames, lastComplete };
  const contents = new Contents(options, work, header);
  const size = await inWorkFolder(work, () => place.write(name, writeArchive(contents.entries(), encrypter)));
  return { name, path: place.shown + name, size, manifest: contents.manifest, lostPapers: contents.lostPapers };
}

/** Waits until no backup has the current second in its name, so that a backup never replaces another one. */
async function waitForUnusedTime(place: Place, logId: string): Promise<Date> {
  const takenNames = new Set((await place.list()).map(({ name }) => name));
  let time = new Date();
  while (takenNames.has(backupName(time, logId))) {
    await sleep(200);
    time = new Date();
  }
  return time;
}

function recordSuccess(
  options: BackupRequest,
  name: string,
  backup: Pick<MadeBackup, 'manifest' | 'lostPapers'>,
): void {
  const missingPapers = backup.lostPapers.length;
  changeRecord(options.dataDir, {
    target: hashBackupTarget(options),
    lastGoodAt: backup.manifest.createdAt,
    failure: undefined,
    missingPapers,
    ...(missingPapers === 0 && { lastComplete: name }),
  });
}

/**
 * Deletes all but the newest `backupKeep` backups of this installation. The last backup with all papers stays too,
 * since it may have the only copy of a paper that was lost later.
 */
async function removeOldBackups(options: BackupRequest, { logId }: LogIdentity, place: Place, newestName: string) {
  const { lastComplete } = readRecord(options.dataDir);
  const removed: string[] = [];
  try {
    const names = (await listStoredBackups(place)).map(({ name }) => name);
    const ownNames = names.filter((name) => isBackupOf(logId, name)).toReversed();
    // A backup with a later date than the newest one was made while the clock was ahead. It counts as the oldest.
    const earlierNames = ownNames.filter((name) => name < newestName);
    const postdatedNames = ownNames.filter((name) => name > newestName);
    const othersNewestFirst = [...earlierNames, ...postdatedNames];
    // The newest backup is not in this list, and counts as one of those that are kept.
    const keptOthersCount = options.backupKeep - 1;
    const expiredNames = othersNewestFirst.slice(keptOthersCount).filter((name) => name !== lastComplete);
    for (const name of expiredNames) {
      await place.remove(name);
      removed.push(name);
    }
    // A backup that somebody has deleted by mistake can be brought back until it would have expired.
    const newestExpired = removed.find((name) => name < newestName) ?? '';
    const isExpired = (name: string) => removed.includes(name) || (name < newestExpired && name !== lastComplete);
    await place.removeVersions?.((name) => isBackupOf(logId, name) && isExpired(name));
    return { removed };
  } catch (error) {
    return { removed, whyNotRemoved: (error as Error).message };
  }
}
