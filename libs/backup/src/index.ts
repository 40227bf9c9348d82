// Whole backups of an installation: one encrypted file with the log, the keys, the papers and the sealed bids.
export { readTar, writeTar, type Bytes, type Entry } from './archive';
export { createBackup } from './create';
export { DailyBackup } from './daily';
export { describeLog } from './describe-log';
export { BackupFailed, BackupRuns } from './failure';
export { findLostLog } from './lost-log';
export { findLostPapers, findReferences, openAddress, stateOfPaper, type LostPaper } from './lost-papers';
export type { Manifest } from './manifest';
export { findBackup, openPlace } from './places/find';
export { isBackupName, listStoredBackups } from './places/place';
export { requireEmptyPlace, restoreBackup } from './restore';
export { encrypterFor, extractBackupSecret, findPublicKey, newSecret, readSecret } from './secret';
export * from './settings';
export { backupState, overdueAfterMs, type BackupState } from './state';
export { sharedKinds, storedFiles } from './stored-files';
export { verifyBackup } from './unpack';
export * from './with-passphrase';
export { inTemporaryFolder } from './work-folder';
