import { existsSync, mkdirSync, renameSync, rmdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { holdLock, restoreLog } from '@jointly/event-store';
import { isBucket, openSharedFiles, type FilesOf } from '@jointly/papers';
import { readArchive } from './archive';
import { BackupFailed, writingTo } from './failure';
import { isPaper, stateOfPaper } from './lost-papers';
import { giveToOwner, holdsData, putInPlace } from './put-in-place';
import type { InstallationPlaces } from './settings';
import { changeRecord } from './state';
import { sharedKinds } from './stored-files';
import { adoptMasterKey, ownFolders, skip, unpack, type BackupToOpen, type OpenedBackup } from './unpack';
import { inWorkFolder } from './work-folder';

interface RestoreOptions extends InstallationPlaces {
  /** If true, an existing installation is moved into a folder. If false, it makes the restore fail. */
  readonly replace: boolean;
  /** Whether nothing was recorded after the backup, and its installation stays off. The log then notes no restore. */
  readonly isMove?: boolean;
  /** Makes the read models of the restored installation, which is in another directory until then. Returns their faults. */
  readonly prepare: (directory: string) => Promise<readonly Error[]>;
}

interface RestoredBackup extends OpenedBackup {
  /** The folder with the data that was there before. */
  readonly setAside: string | undefined;
  /** Why read models could not be made. */
  readonly faults: readonly Error[];
}

/**
 * Refuses a data directory that holds an installation, unless `replace` is set. A caller can test this before it asks
 * for the backup's secret.
 * @throws BackupFailed
 */
export function requireEmptyPlace({ dataDir, replace }: Pick<RestoreOptions, 'dataDir' | 'replace'>): void {
  if (replace || !holdsData(dataDir)) return;
  throw new BackupFailed(
    `${dataDir} holds an installation already. Stop its server, and restore with --replace, which keeps that data in a folder.`,
  );
}

/**
 * Makes an installation of a backup, ready to start. If it fails, the data directory stays as it was.
 * @throws BackupFailed, LogLocked, LogDamaged, BucketRefused
 */
export async function restoreBackup(backup: BackupToOpen, options: RestoreOptions): Promise<RestoredBackup> {
  const { dataDir } = options;
  const log = join(dataDir, 'log');
  const hadLog = existsSync(log);
  const createdDirectory = await writingTo(dataDir, async () => mkdirSync(dataDir, { recursive: true, mode: 0o700 }));
  // No server starts while the log is locked.
  const lock = await writingTo(dataDir, async () => holdLock(log));
  try {
    requireEmptyPlace(options);
    const work = join(dataDir, 'restoring');
    return await inWorkFolder(work, () => restoreThrough(work, backup, options));
  } catch (error) {
    // Removes the folders that were created above, unless the restored log is in them already.
    if (!hadLog && !existsSync(join(log, 'log.db'))) rmSync(log, { recursive: true });
    if (createdDirectory && !existsSync(log)) rmdirSync(dataDir);
    throw error;
  } finally {
    lock.close();
  }
}

/** Builds the installation in the folder `work`, and then moves it into the data directory. */
async function restoreThrough(work: string, backup: BackupToOpen, options: RestoreOptions): Promise<RestoredBackup> {
  const { dataDir, papersDir, masterKey } = options;
  const arePapersElsewhere = papersDir !== undefined && resolve(papersDir) !== resolve(dataDir);
  const paperStore = arePapersElsewhere ? await openSharedFiles({ dataDir, papersDir }) : undefined;
  // `ownFolders` include the log and the keys. `sharedKinds` are papers, bids and sign-in files, which may have their
  // own store.
  const foldersToUnpack = paperStore ? ownFolders : [...ownFolders, ...sharedKinds];
  const openedBackup = await unpack(backup, work, foldersToUnpack);
  if (!options.isMove) await beginEpoch(work);
  // This records the last backup that had all papers. The server never deletes that backup, since it may have the only
  // copy of a lost paper.
  const hasAllPapers = openedBackup.lostPapers.length === 0;
  const { logId, lastComplete } = openedBackup.manifest;
  changeRecord(work, { logId, wasRestored: true, lastComplete: hasAllPapers ? backup.name : lastComplete });
  if (masterKey) adoptMasterKey(join(work, 'keys'), Buffer.from(masterKey, 'base64'));
  const faults = await options.prepare(work);
  if (paperStore && papersDir) {
    await writingTo(papersDir, () => addSharedFiles(backup, paperStore.filesOf));
    const isLocalFolder = !isBucket(papersDir) && existsSync(papersDir);
    if (isLocalFolder) for (const kind of sharedKinds) giveToOwner(papersDir, kind);
  }
  const folderWithOldData = putInPlace(work, dataDir);
  return { ...openedBackup, setAside: folderWithOldData, faults };
}

/**
 * Gives the unpacked log a new epoch, and records the restore in it. The events after the backup are lost. The new
 * epoch tells everything that remembers a position in the log, such as a read model, that this position is invalid.
 */
async function beginEpoch(work: string): Promise<void> {
  const backup = join(work, 'log-of-backup');
  renameSync(join(work, 'log'), backup);
  await restoreLog({ backup, directory: join(work, 'log') });
  rmSync(backup, { recursive: true });
}

/**
 * Copies the backup's papers, bids and sign-in files into their own store. It reads the backup a second time, since the
 * local disk may have no room for these files. A file that the store has already stays, as it is the same or newer.
 * Only a damaged paper is replaced. After a failure, the added files are removed.
 */
async function addSharedFiles({ place, name: file, secret }: BackupToOpen, filesOf: FilesOf): Promise<void> {
  /** For the path of each added file, the function that removes the file again. */
  const removalsOfAdded = new Map<string, () => Promise<void>>();
  try {
    await readArchive(place.read(file), secret, async (path, content) => {
      const kind = sharedKinds.find((folder) => path.startsWith(`${folder}/`));
      if (!kind) return skip(content);
      const files = filesOf(kind);
      const name = path.slice(kind.length + 1);
      const bytes = await buffer(content);
      const existingBytes = await files.read(name);
      if (!existingBytes) removalsOfAdded.set(path, () => files.remove(name));
      // A bid can be in the backup twice. Its later entry replaces the one that was just added.
      const isAddedByRestore = removalsOfAdded.has(path);
      const mustWrite = isAddedByRestore || (existingBytes && (await repairsPaper(path, existingBytes, bytes)));
      if (mustWrite) await files.write(name, bytes);
    });
  } catch (error) {
    try {
      for (const remove of removalsOfAdded.values()) await remove();
    } catch {
      // The store does not answer any more. The next restore finds these files in place.
    }
    throw error;
  }
}

const repairsPaper = async (path: string, existingBytes: Buffer, fromBackup: Buffer): Promise<boolean> =>
  isPaper(path) &&
  (await stateOfPaper(path, [existingBytes])) === 'damaged' &&
  (await stateOfPaper(path, [fromBackup])) === 'intact';
