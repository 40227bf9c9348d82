import { randomUUID } from 'node:crypto';
import { lstatSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { attempt } from 'es-toolkit';
import { writingTo } from './failure';

/** Gives `work` an empty folder that only this user can read. It is removed afterwards, also at `process.exit`. */
export async function inWorkFolder<Result>(folder: string, work: () => Promise<Result>): Promise<Result> {
  const remove = (): void => rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  // A process that was killed may have left the folder behind.
  remove();
  process.once('exit', remove);
  try {
    return await writingTo(folder, async () => {
      mkdirSync(folder, { recursive: true, mode: 0o700 });
      return work();
    });
  } finally {
    process.off('exit', remove);
    remove();
  }
}

/**
 * Gives `work` a new folder in a shared one, such as /tmp. It first removes the folders that killed runs of this
 * function left there, since they hold keys.
 */
export function inTemporaryFolder<Result>(parent: string, work: (folder: string) => Promise<Result>): Promise<Result> {
  const [, names] = attempt(() => readdirSync(parent));
  for (const name of names ?? []) attempt(() => removeIfAbandoned(join(parent, name)));
  const folder = join(parent, `jointly-verify-${process.pid}_${randomUUID()}`);
  return inWorkFolder(folder, () => work(folder));
}

function removeIfAbandoned(path: string): void {
  const [, pid] = /jointly-verify-(\d+)_[\w-]+$/.exec(path) ?? [];
  const isOwn = pid !== undefined && lstatSync(path).uid === (process.getuid?.() ?? 0);
  if (!isOwn) return;
  // The signal 0 only asks whether the process exists.
  const [error] = attempt<boolean, NodeJS.ErrnoException>(() => process.kill(Number(pid), 0));
  if (error?.code === 'ESRCH') rmSync(path, { recursive: true, force: true });
}
