import { setTimeout as after } from 'node:timers/promises';
import { openDatabase, type Database } from '@jointly/sqlite';

/**
 * Runs work in only one process at a time. The operating system frees the lock when a process ends, even after a crash.
 * So no lock has to be removed by hand.
 */
export class Turns {
  private lastTurn: Promise<unknown> = Promise.resolve();

  /** @param path an empty file that stays, on a disk with file locks */
  constructor(private readonly path: string) {}

  /** Runs the work when all earlier work is done, here and in other processes. */
  take<Result>(work: () => Promise<Result>): Promise<Result> {
    const turn = this.lastTurn.then(() => this.runAlone(work));
    this.lastTurn = turn.catch(() => undefined);
    return turn;
  }

  private async runAlone<Result>(work: () => Promise<Result>): Promise<Result> {
    const lock = openDatabase(this.path, { timeout: 0 });
    try {
      while (!this.tryToLock(lock)) await after(5);
      return await work();
    } finally {
      // This frees the lock. Windows could not move or remove the folder while the file is open.
      lock.close();
    }
  }

  /** The lock is a write transaction on the empty database, since only one process at a time can have one. */
  private tryToLock(lock: Database): boolean {
    try {
      lock.exec('BEGIN IMMEDIATE');
      return true;
    } catch (error) {
      if ((error as { code?: string }).code === 'SQLITE_BUSY') return false;
      throw error;
    }
  }
}
