// The commands read the same settings as the server.
import { defaultBackupKeep, type BackupSettings, type InstallationPlaces } from '@jointly/backup';
import { Failure } from '@jointly/terminal';

export const backupSettings = (dataDir: string): BackupSettings & InstallationPlaces => ({
  dataDir,
  papersDir: process.env['JOINTLY_PAPERS_DIR'] || undefined,
  masterKey: process.env['JOINTLY_MASTER_KEY'],
  backupTo: process.env['JOINTLY_BACKUP_TO'],
  backupPublicKey: process.env['JOINTLY_BACKUP_PUBLIC_KEY'],
});

export function backupKeep(): number {
  const text = process.env['JOINTLY_BACKUP_KEEP'] ?? String(defaultBackupKeep);
  if (/^0*[1-9]\d*$/.test(text)) return Number(text);
  throw new Failure(`JOINTLY_BACKUP_KEEP is "${text}". Set it to the number of backups to keep, such as 14.`);
}

export function placeOrSetting(place: string | undefined): string {
  const chosen = place ?? process.env['JOINTLY_BACKUP_TO'];
  if (chosen) return chosen;
  throw new Failure('JOINTLY_BACKUP_TO is not set. Set it, or name a directory after the command.');
}
