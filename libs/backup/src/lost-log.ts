import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { attemptAsync } from 'es-toolkit';
import { openPlace } from './places/find';
import { newestOfEach, newestOfEarlierLogs } from './places/installations';
import { listStoredBackups } from './places/place';
import type { BackupSettings } from './settings';
import { readRecord } from './state';

/** Looks for backups of a log that the data directory seems to have lost, and says what to do. It changes nothing. */
export async function findLostLog({ dataDir, backupTo }: BackupSettings) {
  const record = readRecord(dataDir);
  const hasLog = existsSync(join(dataDir, 'log', 'log.db'));
  if (!backupTo || (hasLog && !record.startedEmptyAt)) return undefined;
  // The daily backup and `jointly doctor` report a place that can't be read.
  const [, backups] = await attemptAsync(() => listStoredBackups(openPlace(backupTo)));
  if (!backups) return undefined;
  const [lost, secondLost] = hasLog ? newestOfEarlierLogs(backups, record) : newestOfEach(backups);
  if (!lost) return undefined;
  const name = secondLost ? '<a name from `jointly backup list`>' : lost.name;
  const advice = [
    hasLog ? 'This server started empty,' : 'The data directory has no log,',
    `but ${openPlace(backupTo).shown} has backups of an earlier log.`,
    'If it was meant to start empty, set JOINTLY_BACKUP_TO to a folder of its own.',
    `If the data was lost, stop the server and run: jointly backup restore ${name} --replace`,
  ].join(' ');
  // The first daily backup is due as soon as there is an association.
  return { advice, isNewLogInUse: hasLog && record.firstDueAt !== undefined };
}
