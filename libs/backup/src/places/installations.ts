// Tells apart the backups of several installations in one place. A server that has lost its data starts with a new log,
// and so counts as another installation.
import { uniqBy } from 'es-toolkit';
import { days } from '@jointly/kernel';
import type { BackupRecord } from '../state';
import { isBackupOf, type StoredBackup } from './place';

/** After this time, a new log may well be worth more than the one before it. */
const newLogMs = days(7);

/** The newest backup of each installation, the newest first. @param backups the oldest first */
export const newestOfEach = (backups: readonly StoredBackup[]): StoredBackup[] =>
  uniqBy(backups.toReversed(), ({ installation }) => installation);

/** The newest backup of each other installation that has made none since this one started empty. */
export const newestOfEarlierLogs = (backups: readonly StoredBackup[], { logId = '', startedEmptyAt }: BackupRecord) =>
  newestOfEach(backups).filter(
    ({ name, createdAt }) => startedEmptyAt && createdAt <= startedEmptyAt && !isBackupOf(logId, name),
  );

/** The backup that `latest` means among those of several installations. Undefined if the operator has to choose. */
export function chooseLatest(backups: readonly StoredBackup[], record: BackupRecord, now = Date.now()) {
  const [lost, secondLost] = newestOfEarlierLogs(backups, record);
  if (!lost) {
    const own = backups.findLast(({ name }) => isBackupOf(record.logId ?? '', name));
    return own && { name: own.name, whyChosen: `${own.name} is the newest backup of this installation.` };
  }
  const isLongAgo = now - Date.parse(record.startedEmptyAt ?? '') > newLogMs;
  if (secondLost || isLongAgo) return undefined;
  return { name: lost.name, whyChosen: `${lost.name} is the newest backup from before this server started empty.` };
}
