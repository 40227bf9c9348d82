// The demo's temporary data directory. Its name has the id of the process that uses it.
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { attempt } from 'es-toolkit';

/** Windows may keep a file locked for a moment after its process has ended. */
const remove = (directory: string): void => rmSync(directory, { recursive: true, force: true, maxRetries: 5 });

/** Creates a directory that is removed when this process exits. */
export function createDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), `jointly-demo-${process.pid}-`));
  process.once('exit', () => remove(directory));
  return directory;
}

/** Removes the data of demos that were killed. What can't be removed, such as another user's data, stays. */
export function removeLeftovers(): void {
  const [, names] = attempt(() => readdirSync(tmpdir()));
  for (const name of names ?? []) {
    const processId = /^jointly-demo-(\d+)-\w{6}$/.exec(name)?.[1];
    if (processId && hasEnded(Number(processId))) attempt(() => remove(join(tmpdir(), name)));
  }
}

function hasEnded(processId: number): boolean {
  // The signal 0 only asks whether the process exists.
  const [error] = attempt<true, NodeJS.ErrnoException>(() => process.kill(processId, 0));
  return error?.code === 'ESRCH';
}
