// Checks where papers and backups are kept.
import { existsSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { listStoredBackups, backupState, findLostLog, openPlace, type BackupState } from '@jointly/backup';
import { embeddedLog, findPapersOfEarlierLog } from '@jointly/installation';
import { isBucket, openSharedFiles } from '@jointly/papers';
import type { Settings } from '../core/settings/settings';
import { checkRoom, measureFreeBytes, nearestExisting, requireWritable } from './disk';
import { failure, ok, warning, type Finding } from './finding';

/** Checks the place for uploaded papers. A bucket is tested by writing, changing and deleting a small object. */
export async function checkPapers(settings: Settings): Promise<Finding> {
  const { papersDir } = settings;
  if (!papersDir) return ok('They are in the data directory.');
  // `checkDatabase` does the same for a log on EventStoreDB. A place that can't be read is reported below.
  const lacksLog = settings.eventStoreUrl === embeddedLog && !existsSync(join(settings.dataDir, 'log', 'log.db'));
  const earlierPapers = lacksLog ? await findPapersOfEarlierLog(settings).catch(() => undefined) : undefined;
  if (earlierPapers) return failure(earlierPapers.message);
  if (isBucket(papersDir)) return openSharedFiles(settings).then(() => ok('The bucket can be written and read.'));
  requireWritable(papersDir, 'JOINTLY_PAPERS_DIR');
  if (!existsSync(papersDir)) return warning(`${resolve(papersDir)} does not exist yet. If it is a mount, mount it.`);
  const room = checkRoom(measureFreeBytes(papersDir));
  return { ...room, text: `They are in ${resolve(papersDir)}. ${room.text}` };
}

export async function checkForLostLog(settings: Settings): Promise<Finding | undefined> {
  const lostLog = await findLostLog(settings);
  if (!lostLog) return undefined;
  if (!lostLog.isNewLogInUse) return failure(lostLog.advice);
  const { level, text } = checkLastBackup(settings);
  return { level: level === 'ok' ? 'warning' : level, text: `${text} ${lostLog.advice}` };
}

export function checkLastBackup(settings: Settings): Finding {
  if (settings.eventStoreUrl !== embeddedLog)
    return warning('It is not checked. Back EventStoreDB up as docs/operations/eventstoredb.md says.');
  const { status, lastGoodAt, cause, missingPapers } = backupState(settings);
  const lastBackupText = lastGoodAt
    ? `The last good one is of ${lastGoodAt.slice(0, 16).replace('T', ' ')} UTC.`
    : 'There is none yet.';
  const findings: Record<BackupState['status'], Finding> = {
    'not set up': warning('No daily backup is set up. See docs/operations/backup.md.'),
    waiting: warning('There is none yet. The running server makes it soon, or run: jointly backup create'),
    failed: failure(`${lastBackupText} The latest attempt failed: ${cause}`),
    overdue: failure(`${lastBackupText} The next is overdue. Start the server, or run: jointly backup create`),
    fine:
      missingPapers > 0
        ? warning(`${lastBackupText} It lacks ${missingPapers} papers. Run: jointly store verify`)
        : ok(lastBackupText),
  };
  return findings[status];
}

export async function checkBackupPlace(backupTo: string, settings: Settings): Promise<Finding> {
  if (!isBucket(backupTo)) requireWritable(backupTo, 'JOINTLY_BACKUP_TO');
  const place = openPlace(backupTo);
  const { length: count } = await listStoredBackups(place);
  const text = `${place.shown} has ${count} ${count === 1 ? 'backup' : 'backups'}.`;
  if (count === 0 && backupState(settings).status === 'fine')
    return warning(`${text} If it is a mount, mount it. Then run: jointly backup create`);
  const problem = await place.checkDeleting?.();
  if (problem) return warning(`${text} ${problem}`);
  if (isBucket(backupTo)) return ok(text);
  if (readDeviceId(backupTo) === readDeviceId(settings.dataDir))
    return warning(
      `${text} It is on the disk of the data, and would be lost with it. Use a bucket, or copy it to your computer with: npm run fetch-backups`,
    );
  const room = checkRoom(measureFreeBytes(backupTo));
  return { ...room, text: `${text} ${room.text}` };
}

const readDeviceId = (path: string): number => statSync(nearestExisting(path)).dev;
