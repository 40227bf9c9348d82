import type { ClockKind } from '@jointly/kernel';
import { BackupFailed } from './failure';

export const manifestName = 'manifest.json';

/** Raise it if an earlier version of Jointly would restore a backup wrongly. */
export const backupFormat = 1;

/** The last file in a backup, which says what is in it. */
export interface Manifest {
  readonly format: number;
  /** The version of Jointly that made it. */
  readonly version: string;
  readonly createdAt: string;
  readonly logId: string;
  readonly clock: ClockKind;
  readonly events: number;
  readonly papers: number;
  readonly bids: number;
  /** The names of the settings that were set, without their values. */
  readonly settings: readonly string[];
  /** The name of the last earlier backup that had all papers. */
  readonly lastComplete?: string | undefined;
}

/** @throws BackupFailed if this version of Jointly can't restore the backup */
export function readManifest(text: string | undefined, ownVersion: string): Manifest {
  if (!text) throw new BackupFailed('This file was not made by `jointly backup create`. Name another one.');
  const manifest = JSON.parse(text) as Manifest;
  const { format, version } = manifest;
  const isLaterVersion = () => version.localeCompare(ownVersion, 'en', { numeric: true }) > 0;
  if (format > backupFormat || isLaterVersion())
    throw new BackupFailed(
      `Jointly ${version} made this backup, and this is ${ownVersion}. Install that version first.`,
    );
  return manifest;
}
