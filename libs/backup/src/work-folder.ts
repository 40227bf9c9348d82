import { mkdirSync, rmSync } from 'node:fs';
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
