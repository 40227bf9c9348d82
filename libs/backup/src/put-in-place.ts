// Exchanges the contents of a data directory. The directory itself stays, since it may be a mounted volume.
import { existsSync, lchownSync, mkdirSync, mkdtempSync, readdirSync, renameSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { syncDirectory } from '@jointly/event-store';
import { formatFileTime } from './places/place';

/** Matches the parts of a data directory that can't be made again. */
const irreplaceableParts = /^(log\/.*|keys|auth|evidence|bids|sign-in|log-copy)$/;
/** Matches the parts that belong to one log, and would be wrong beside another. */
const derivedParts = /^(read|first-data|backup-state|(processes|snapshots)\.db(-wal|-shm)?)$/;

const listNames = (folder: string): string[] => (existsSync(folder) ? readdirSync(folder) : []);

/**
 * Lists the files and folders of an installation, the log's files first. The log's lock is left out, and never moved.
 */
function listParts(directory: string): string[] {
  const log = listNames(join(directory, 'log')).filter((name) => !name.startsWith('lock.db'));
  const names = [...log.map((name) => `log/${name}`), ...listNames(directory)];
  return names.filter((name) => irreplaceableParts.test(name) || derivedParts.test(name));
}

/** Whether the directory has a log, or a file in another part that can't be made again. */
export function holdsData(directory: string): boolean {
  return listParts(directory).some((name) => {
    if (name.startsWith('log/')) return true;
    return irreplaceableParts.test(name) && listNames(join(directory, name)).length > 0;
  });
}

/**
 * Moves the installation in `from` to `dataDir`, or changes nothing. The old log leaves first and the new one comes
 * last, so that no server starts on a mixture after a power cut.
 * @returns the folder with the data that was there before, or undefined if there was none
 */
export function putInPlace(from: string, dataDir: string): string | undefined {
  const keepsOldData = holdsData(dataDir);
  // Leftovers that hold no data are moved into `from`, which is removed afterwards.
  const folderForOldData = mkdtempSync(
    join(keepsOldData ? dataDir : from, `before-restore-${formatFileTime(new Date())}-`),
  );
  const restoredParts = listParts(from).toReversed();
  moveAll([
    ...listParts(dataDir).map((name) => ({ from: join(dataDir, name), to: join(folderForOldData, name) })),
    ...restoredParts.map((name) => ({ from: join(from, name), to: join(dataDir, name) })),
  ]);
  for (const folder of [join(dataDir, 'log'), dataDir]) syncDirectory(folder);
  const topLevelNames = new Set(restoredParts.map((part) => part.replace(/\/.*/, '')));
  for (const name of topLevelNames) giveToOwner(dataDir, name);
  return keepsOldData ? folderForOldData : undefined;
}

/** Makes all moves. If one fails, the earlier ones are undone. */
function moveAll(moves: readonly { readonly from: string; readonly to: string }[]): void {
  let doneCount = 0;
  try {
    for (const { from, to } of moves) {
      mkdirSync(dirname(to), { recursive: true, mode: 0o700 });
      renameSync(from, to);
      doneCount++;
    }
  } catch (error) {
    for (const { from, to } of moves.slice(0, doneCount).toReversed()) renameSync(to, from);
    throw error;
  }
}

/** If this process runs as root, it gives a file or folder to the directory's owner, who is the user of the server. */
export function giveToOwner(directory: string, name: string): void {
  const { uid, gid } = statSync(directory);
  const path = join(directory, name);
  const rootUid = 0;
  const runsAsRoot = process.getuid?.() === rootUid;
  if (!runsAsRoot || uid === rootUid || !existsSync(path)) return;
  const containedFiles = statSync(path).isDirectory() ? readdirSync(path, { recursive: true, encoding: 'utf8' }) : [];
  lchownSync(path, uid, gid);
  for (const file of containedFiles) lchownSync(join(path, file), uid, gid);
}
