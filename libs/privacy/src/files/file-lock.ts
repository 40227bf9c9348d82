import { setTimeout as after } from 'node:timers/promises';
import { openDatabase, type Database } from '@jointly/sqlite';

/**
 * Runs work in only one process at a time. The operating system frees the lock when a process ends, even after a crash.
 * So no lock has to be removed by hand.
 */
export class Turns {
  private readonly lock: Database;
  private lastTurn: Promise<unknown> = Promise.resolve();

  /** @param path an empty file that stays, on a disk with file locks */
  constructor(path: string) {
    this.lock = openDatabase(path, { timeout: 0 });
  }

  /** Runs the work when all earlier work is done, here and in other processes. */
  take<Result>(work: () => Promise<Result>): Promise<Result> {
    const turn = this.lastTurn.then(() => this.runAlone(work));
    this.lastTurn = turn.catch(() => undefined);
    return turn;
  }

  private async runAlone<Result>(work: () => Promise<Result>): Promise<Result> {
    while (!this.tryToLock()) await after(5);
    try {
      return await work();
    } finally {
      this.lock.exec('ROLLBACK');
    }
  }

  /** The lock is a write transaction on the empty database, since only one process at a time can have one. */
  private tryToLock(): boolean {
    try {
      this.lock.exec('BEGIN IMMEDIATE');
      return true;
    } catch (error) {
      if ((error as { code?: string }).code === 'SQLITE_BUSY') return false;
      throw error;
    }
  }
}
