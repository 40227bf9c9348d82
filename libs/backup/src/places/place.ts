import { sortBy } from 'es-toolkit';
import type { Bytes } from '../archive';

export interface StoredFile {
  readonly name: string;
  readonly size: number;
}

/** A folder or a bucket with backups. */
export interface Place {
  /** Its path, or its address without the key. It ends in a slash. */
  readonly shown: string;
  list(): Promise<StoredFile[]>;
  read(name: string): Bytes;
  /** The file gets its name only when it is whole. @returns its size */
  write(name: string, bytes: Bytes): Promise<number>;
  remove(name: string): Promise<void>;
  /** Removes what interrupted writes of these files have left. */
  removeDrafts(isOwn: (name: string) => boolean): Promise<void>;
  /** Removes what a bucket with versioning has kept of these backups after they were deleted. */
  removeVersions?(isExpired: (name: string) => boolean): Promise<void>;
  /** Tries whether a bucket really deletes. @returns a warning if it does not */
  checkDeleting?(): Promise<string | undefined>;
}

export interface StoredBackup extends StoredFile {
  readonly createdAt: string;
  /** The beginning of its log's id. Several installations can share a place. */
  readonly installation: string;
}

/**
 * Matches a name such as jointly-2026-03-01T020005Z-3fa9c2d1.tar.gz.age. The groups are the date with the hour, the
 * minute, the second and the installation.
 */
const backupNamePattern = /^jointly-(\d{4}-\d\d-\d\dT\d\d)(\d\d)(\d\d)Z-(\w{8})\.tar\.gz\.age$/;

const installationOf = (logId: string): string => logId.slice(0, 8);

/** A time in UTC as a part of a file's name. */
export const formatFileTime = (time: Date): string => time.toISOString().replaceAll(/:|\.\d+/g, '');

export const backupName = (time: Date, logId: string): string =>
  `jointly-${formatFileTime(time)}-${installationOf(logId)}.tar.gz.age`;

export const isBackupName = (name: string): boolean => backupNamePattern.test(name);

export const isBackupOf = (logId: string, name: string): boolean =>
  backupNamePattern.exec(name)?.[4] === installationOf(logId);

/** The files that are named like backups, the oldest first. */
export async function listStoredBackups(place: Place): Promise<StoredBackup[]> {
  const files = sortBy(await place.list(), ['name']);
  return files.flatMap((file) => {
    const [, hour, minute, second, installation] = backupNamePattern.exec(file.name) ?? [];
    return installation ? [{ ...file, installation, createdAt: `${hour}:${minute}:${second}.000Z` }] : [];
  });
}
