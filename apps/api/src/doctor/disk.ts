// Checks directories and their disks. No database is opened, since SQLite would leave files beside it.
import { accessSync, constants, existsSync, lstatSync, readdirSync, statfsSync, statSync } from 'node:fs';
import { userInfo } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { attempt } from 'es-toolkit';
import { requireLocalDisk } from '@jointly/event-store';
import { dataDirectoryParts, isLogReadOnly, requireUsableDirectory } from '@jointly/installation';
import type { Settings } from '../core/settings/settings';
import { failure, ok, warning, type Finding } from './finding';

/** The path, or the nearest directory above it that exists. */
export function nearestExisting(path: string): string {
  const absolute = resolve(path);
  return existsSync(absolute) ? absolute : nearestExisting(dirname(absolute));
}

/** @throws if this user can neither write in the directory nor create it */
export function requireWritable(directory: string, setting: string): void {
  const existingPath = nearestExisting(directory);
  const [error] = attempt(() => accessSync(join(existingPath, '/'), constants.W_OK | constants.X_OK));
  if (!error && statSync(existingPath).isDirectory()) return;
  const problem = `${existingPath} is not a directory that this user may write in`;
  throw new Error(`${problem}. Give it to the server’s user with chown, or change ${setting}.`);
}

export function checkDataDirectory(settings: Settings): Finding {
  const directory = resolve(settings.dataDir);
  if (existsSync(directory)) requireUsableDirectory(directory);
  requireWritable(directory, 'JOINTLY_DATA_DIR');
  requireLocalDisk(directory);
  if (!existsSync(join(directory, 'keys')))
    return warning(`${directory} has no installation yet. Start the server, or correct JOINTLY_DATA_DIR.`);
  if (isLogReadOnly(settings)) return failure(`The disk of ${directory} is read-only. Check how it is mounted.`);
  return checkOwner(directory);
}

/** Checks that the files belong to the directory's owner. An access check is not enough, since root passes it. */
function checkOwner(directory: string): Finding {
  const { uid, gid } = statSync(directory);
  const isOwner = uid === process.getuid?.();
  if (isOwner) {
    const [, username] = attempt(() => userInfo().username);
    const owner = username ?? `user ${uid}`;
    return ok(`${directory} belongs to ${owner}.`);
  }
  const paths = dataDirectoryParts.map((part) => join(directory, part)).filter((path) => existsSync(path));
  const belongsToRoot = uid === 0;
  const foreignFile = belongsToRoot ? undefined : paths.map((path) => findForeignFile(path, uid)).find(Boolean);
  if (foreignFile) return failure(`${foreignFile} belongs to another user. Run: chown -R ${uid}:${gid} ${directory}`);
  return ok(`${directory} belongs to user ${uid}.`);
}

/** Returns the first file at or below `path` that belongs to another user. */
function findForeignFile(path: string, owner: number): string | undefined {
  // A running server may have removed the file since its directory was listed.
  const file = lstatSync(path, { throwIfNoEntry: false });
  if (file && file.uid !== owner) return path;
  const names = file?.isDirectory() ? readdirSync(path) : [];
  return names.map((name) => findForeignFile(join(path, name), owner)).find(Boolean);
}

const megabyte = 1_000_000;

export const measureFreeBytes = (directory: string): number => {
  const { bavail, bsize } = statfsSync(nearestExisting(directory));
  return bavail * bsize;
};

export function checkRoom(freeBytes: number): Finding {
  const megabytes = Math.floor(freeBytes / megabyte);
  if (megabytes >= 1_000) return ok(`${(megabytes / 1_000).toFixed(1)} GB are free.`);
  const text = `Only ${megabytes} MB are free. Make room: nothing can be recorded on a full disk.`;
  return megabytes < 100 ? failure(text) : warning(text);
}
