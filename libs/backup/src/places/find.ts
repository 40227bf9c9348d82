// Turns what the operator has written into a place, or into one backup. A place is a folder or a bucket with backups.
import { statSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { attempt } from 'es-toolkit';
import { days, withEncodedLogin } from '@jointly/kernel';
import { describeLog } from '../describe-log';
import { BackupFailed } from '../failure';
import { readRecord } from '../state';
import { BackupBucket } from './bucket';
import { BackupFolder } from './folder';
import { chooseLatest, newestOfEach } from './installations';
import { isBackupOf, listStoredBackups, type Place } from './place';

export interface FoundBackup {
  readonly place: Place;
  readonly name: string;
  /** Set if it was chosen among the backups of several installations. */
  readonly whyChosen?: string;
}

/**
 * Whether the text is a URL, and so means a bucket. Any scheme counts, so that a mistyped address is refused. Otherwise
 * its secret would become the name of a folder.
 */
const isAddress = (place: string): boolean => /^\w+:\/\//.test(place);

/** Parses the address of a bucket. @throws BackupFailed, which does not repeat the address, since that has a secret */
function parseBucketAddress(text: string): URL {
  const encoded = withEncodedLogin(text, { hasPath: true });
  const address = URL.canParse(encoded) ? new URL(encoded) : undefined;
  if (address?.password && address.pathname.length > 1) {
    const isLocal = address.protocol === 'http:' && ['localhost', '127.0.0.1'].includes(address.hostname);
    if (address.protocol === 'https:' || isLocal) return address;
  }
  throw new BackupFailed('Write a bucket as https://<key id>:<secret>@<host>/<bucket>.');
}

/** Opens a bucket or a folder. @param dataDir the data directory of the server whose backups are written there */
export const openPlace = (place: string, dataDir?: string): Place =>
  isAddress(place) ? new BackupBucket(parseBucketAddress(place).href) : new BackupFolder(place, dataDir);

/**
 * Finds the backup that the operator means by `text`. That may be:
 * - the file of a backup,
 * - a folder or a bucket, which means its newest backup,
 * - the name of a backup in `backupTo`, or `latest` for the newest one there.
 * @throws BackupFailed
 */
export async function findBackup(text: string, backupTo: string | undefined, dataDir: string): Promise<FoundBackup> {
  const looksLikeSecret = /secret.key/i.test(text) && !isAddress(text);
  if (looksLikeSecret) throw new BackupFailed('Name the backup here. The command asks for the secret.');
  // `jointly backup list` prints addresses without the key (`shown`). Such an address is looked up in `backupTo` below.
  const isInDailyBucket = backupTo !== undefined && isAddress(text) && text.startsWith(openPlace(backupTo).shown);
  if (isAddress(text) && !isInDailyBucket) return findInBucket(parseBucketAddress(text));
  // The server's user can't read the working directory if that is root's home. The error is held back, since the text
  // may still be the name of a backup in `backupTo`.
  const [statError, file] = attempt(() => statSync(text, { throwIfNoEntry: false }));
  if (file?.isDirectory()) return findNewest(openPlace(text));
  if (file) return { place: openPlace(dirname(text)), name: basename(text) };
  const place = backupTo ? openPlace(backupTo) : undefined;
  if (place && text === 'latest') return findNewest(place, dataDir);
  const namedBackup = place && (await findByName(place, text));
  if (namedBackup) return namedBackup;
  if (statError instanceof Error && text !== 'latest') throw statError;
  throw new BackupFailed(
    place
      ? `There is no ${text} here or in ${place.shown}. \`jointly backup list\` shows the backups.`
      : `There is no ${text}, and JOINTLY_BACKUP_TO is not set. Name the file of a backup.`,
  );
}

async function findByName(place: Place, text: string): Promise<FoundBackup | undefined> {
  const storedFile = (await place.list()).find(({ name }) => text === name || text === place.shown + name);
  return storedFile && { place, name: storedFile.name };
}

async function findInBucket(address: URL): Promise<FoundBackup> {
  const name = basename(address.pathname);
  if (!name.endsWith('.age')) return findNewest(openPlace(address.href));
  address.pathname = dirname(address.pathname);
  return { place: openPlace(address.href), name };
}

async function findNewest(place: Place, dataDir?: string): Promise<FoundBackup> {
  const backups = await listStoredBackups(place);
  const newest = backups.at(-1);
  if (!newest)
    throw new BackupFailed(
      `There is no backup in ${place.shown}. Name the file of one. For a copy by \`jointly store backup\`, use \`jointly store\`.`,
    );
  // A backup that was made while the clock was ahead is older than it looks.
  if (Date.parse(newest.createdAt) > Date.now() + days(1))
    throw new BackupFailed(
      `${newest.name} is dated in the future. Check the clock, or name one of the backups that \`jointly backup list\` shows.`,
    );
  await requireNoRenamedNewer(place, newest.name);
  if (backups.every(({ installation }) => installation === newest.installation)) return { place, name: newest.name };
  const record = dataDir ? readRecord(dataDir) : {};
  const [, log] = attempt(() => (dataDir ? describeLog(dataDir) : undefined));
  const chosen = chooseLatest(backups, record, log?.hasAssociation === false);
  if (chosen) return { place, ...chosen };
  const choices = newestOfEach(backups).map(({ name, size }) => {
    const choice = `${name} (${Math.ceil(size / 1_000)} kB)`;
    if (!log) return choice;
    const origin = isBackupOf(log.logId, name) ? 'the data that is here now' : 'lost data, or another installation';
    return `${choice}: ${origin}`;
  });
  throw new BackupFailed(
    `${place.shown} has backups of several installations. Repeat the command with the name of a backup. The newest of each are ${choices.join('; ')}.`,
  );
}

/** A browser renames a file that it downloads twice. Passing over such a backup would lose more than necessary. */
async function requireNoRenamedNewer(place: Place, newestName: string): Promise<void> {
  const readTime = (name: string) => /jointly-(\d{4}-\d\d-\d\dT\d{6})Z/.exec(name)?.[1] ?? '';
  const files = await place.list();
  const renamed = files.find(({ name }) => name.endsWith('.age') && readTime(name) > readTime(newestName));
  if (!renamed) return;
  throw new BackupFailed(
    `${renamed.name} seems to be the newest backup in ${place.shown}, but it was renamed. Name the file that you want.`,
  );
}
