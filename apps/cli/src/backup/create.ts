import { statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  BackupRuns,
  listStoredBackups,
  backupState,
  createBackup,
  findLostLog,
  newSecret,
  openPlace,
} from '@jointly/backup';
import { Failure } from '@jointly/terminal';
import { version } from '@jointly/version';
import { isInstallation } from '../audit/owner';
import type { LogOptions } from '../options';
import { requireEmbedded } from '../store/places';
import { describeBackupContents, counted, inMegabytes, inUtc, lostPapersInWords } from './in-words';
import { backupKeep, backupSettings, placeOrSetting } from './settings';

export async function printSecret(): Promise<void> {
  const { secret, publicKey } = await newSecret();
  console.log(`This is the secret. Only it opens your backups, and it is not shown again.
Keep it away from this server, in two places, such as a password manager and on paper:

${secret}

Add this line to the server's settings. It encrypts backups and can't open them:

JOINTLY_BACKUP_PUBLIC_KEY=${publicKey}`);
  if (process.env['JOINTLY_BACKUP_PUBLIC_KEY'])
    console.log('\nA public key is set already. If you replace it, keep its secret for the earlier backups.');
}

export async function create(place: string | undefined, { dataDir, eventStoreUrl }: LogOptions): Promise<void> {
  requireEmbedded(eventStoreUrl, 'back up');
  requireOwnInstallation(dataDir);
  const backupOptions = { ...backupSettings(dataDir), to: placeOrSetting(place), backupKeep: backupKeep(), version };
  const { path, size, manifest, lostPapers, removed, whyNotRemoved } = await createAfterRunningBackup(backupOptions);
  console.log(`${path} (${inMegabytes(size)}) has ${describeBackupContents(manifest)}.`);
  if (removed.length > 0) console.log(`Deleted ${counted(removed.length, 'older backup')}.`);
  if (whyNotRemoved) console.error(`Older backups could not be deleted. ${whyNotRemoved}`);
  const lostLog = await findLostLog(backupOptions);
  if (lostLog) console.error(lostLog.advice);
  if (path.startsWith(join(resolve(dataDir), '/')))
    console.error('This backup is in the data directory, and would be lost with it. Copy it to another machine.');
  if (lostPapers.length === 0) return;
  console.error(lostPapersInWords(lostPapers, 'on this server, and so in the backup'));
  console.error('Check that JOINTLY_PAPERS_DIR is set as for the server. An earlier backup may have these papers.');
}

/** Creates the backup, and waits first while another one is being made, such as the server's daily backup. */
async function createAfterRunningBackup(
  backupOptions: Parameters<typeof createBackup>[0],
): ReturnType<typeof createBackup> {
  for (let tries = 0; ; tries++) {
    try {
      return await createBackup(backupOptions);
    } catch (error) {
      if (!(error instanceof BackupRuns)) throw error;
      if (tries === 0) console.error('Another backup is being made. This one begins after it.');
      await sleep(1_000);
    }
  }
}

/**
 * Fails unless the data directory has an installation that belongs to the current user. Another user, such as root,
 * would leave files that stop the server's own backups.
 */
function requireOwnInstallation(dataDir: string): void {
  if (!isInstallation(dataDir))
    throw new Failure(`There is no installation in ${dataDir}. Set JOINTLY_DATA_DIR as for the server.`);
  const { uid } = statSync(join(dataDir, 'keys'));
  // Windows has no user ids.
  const currentUid = process.getuid?.();
  if (currentUid !== undefined && currentUid !== uid)
    throw new Failure(`${dataDir} belongs to the user ${uid}. Run this as the user of the server, with its settings.`);
}

export async function list(where: string | undefined, { dataDir }: Pick<LogOptions, 'dataDir'>): Promise<void> {
  const place = openPlace(placeOrSetting(where));
  const backups = await listStoredBackups(place);
  for (const { name, createdAt, size } of backups)
    console.log(`${place.shown}${name}  ${inUtc(createdAt)}  ${inMegabytes(size)}`);
  if (backups.length === 0) console.log(`There is no backup in ${place.shown}.`);
  const { status, cause } = backupState(backupSettings(dataDir));
  if (status === 'failed') console.error(`The last daily backup failed. ${cause}`);
  if (status === 'overdue') console.error('The daily backup is overdue. Check that the server runs.');
}
