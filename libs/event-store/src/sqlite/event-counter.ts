import type { Database, Statement } from '@jointly/sqlite';
import { LRUCache } from 'lru-cache';
import { sumBy } from 'es-toolkit';
import type { Position } from '../port';

/** The usual distance between two positions on EventStoreDB. It is used until the copy has an event to go by. */
const usualBytes = 1_500;

/** Counts the events between positions. On EventStoreDB, positions count bytes, so that their difference says little. */
export class EventCounter {
  private readonly selectHead: Statement<[], number>;
  private readonly sizes: Statement<[], [association: string, size: number]>;
  private readonly positionOf: Statement<[string, number], number>;
  private readonly counted = new LRUCache<number, number>({ max: 100 });

  constructor(db: Database) {
    this.selectHead = db.prepare<[], number>('SELECT coalesce(max(position), 0) FROM events').pluck();
    this.sizes = db.prepare<[], [string, number]>('SELECT association, size FROM associations').raw();
    this.positionOf = db
      .prepare<[string, number], number>('SELECT position FROM events WHERE association = ? AND sequence = ?')
      .pluck();
  }

  /** Positions after the end of the file are taken to have events of the average size, and at least one. */
  between(after: Position, upTo: Position): number {
    if (upTo <= after) return 0;
    const from = Number(after);
    const to = Number(upTo);
    const head = this.selectHead.get()!;
    const inFile = this.countUpTo(Math.min(to, head)) - this.countUpTo(Math.min(from, head));
    if (to <= head) return inFile;
    const bytesEach = head === 0 ? usualBytes : head / this.countUpTo(head);
    return inFile + Math.max(1, Math.round((to - Math.max(from, head)) / bytesEach));
  }

  private countUpTo(position: number): number {
    const count =
      this.counted.get(position) ??
      sumBy(this.sizes.all(), ([association, size]) => this.sequenceAt(position, association, size));
    this.counted.set(position, count);
    return count;
  }

  /** A binary search in the index of sequences, since counting rows would read the whole log. */
  private sequenceAt(position: number, association: string, size: number): number {
    const isReached = (sequence: number): boolean => this.positionOf.get(association, sequence)! <= position;
    if (isReached(size)) return size;
    let reached = 0;
    let notReached = size;
    while (notReached - reached > 1) {
      const middle = Math.floor((reached + notReached) / 2);
      if (isReached(middle)) reached = middle;
      else notReached = middle;
    }
    return reached;
  }
}
