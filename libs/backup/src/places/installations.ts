// Tells apart the backups of several installations in one place. A server that has lost its data starts with a new log,
// and so counts as another installation.
import { partition, uniqBy } from 'es-toolkit';
import type { BackupRecord } from '../state';
import { isBackupOf, type StoredBackup } from './place';

/** The newest backup of each installation, the newest first. @param backups the oldest first */
export const newestOfEach = (backups: readonly StoredBackup[]): StoredBackup[] =>
  uniqBy(backups.toReversed(), ({ installation }) => installation);

/** The newest backup of each other installation that has made none since this one started empty. */
export const newestOfEarlierLogs = (backups: readonly StoredBackup[], { logId = '', startedEmptyAt }: BackupRecord) =>
  newestOfEach(backups).filter(
    ({ name, createdAt }) => startedEmptyAt && createdAt <= startedEmptyAt && !isBackupOf(logId, name),
  );

/**
 * The backup that `latest` means among those of several installations. Undefined if the operator has to choose: a lost
 * log can't be told from that of another installation.
 * @param isLogEmpty whether the present log has no association, so that its own backups have nothing to restore
 */
export function chooseLatest(backups: readonly StoredBackup[], record: BackupRecord, isLogEmpty: boolean) {
  const [[own], others] = partition(newestOfEach(backups), ({ name }) => isBackupOf(record.logId ?? '', name));
  if (record.wasRestored && own)
    return { name: own.name, whyChosen: `${own.name} is the newest backup of this installation.` };
  const [lost] = newestOfEarlierLogs(backups, record);
  if (!lost || others.length > 1 || !isLogEmpty) return undefined;
  return { name: lost.name, whyChosen: `${lost.name} is the newest backup from before this server started empty.` };
}
