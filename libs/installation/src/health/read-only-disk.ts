import { accessSync, constants } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { embeddedLog, type InstallationSettings } from '../settings';

/** Whether the log, or the copy of a log on a server, is on a disk that is mounted read-only at present. */
export function isLogReadOnly({ dataDir, eventStoreUrl }: InstallationSettings): boolean {
  try {
    accessSync(join(dataDir, eventStoreUrl === embeddedLog ? 'log' : 'log-copy'), constants.W_OK);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EROFS';
  }
}

/** Resolves when the log's disk can be written. */
export async function logWritable(settings: InstallationSettings): Promise<void> {
  while (isLogReadOnly(settings)) await pause(1_000);
}
