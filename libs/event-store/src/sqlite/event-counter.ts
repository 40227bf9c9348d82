import { orThrow } from '@jointly/kernel/without-schemas';
import type { Database, Statement } from '@jointly/sqlite';
import { LRUCache } from 'lru-cache';
import { sumBy } from 'es-toolkit';
import type { Position } from '../port';

/** The usual size of an event on EventStoreDB. Estimates use it while the file has no events to take an average of. */
const usualBytes = 1_500;

/**
 * Counts the events between two positions in a log's file. Subtracting the positions is not enough: in the local copy
 * of a log on EventStoreDB, positions count bytes and not events.
 */
export class EventCounter {
  private readonly selectHead: Statement<[], number>;
  private readonly selectSizes: Statement<[], [association: string, size: number]>;
  private readonly selectPosition: Statement<[string, number], number>;
  /** The number of events up to a position, for the positions that were asked for last. */
  private readonly countsByPosition = new LRUCache<number, number>({ max: 100 });

  constructor(db: Database) {
    this.selectHead = db.prepare<[], number>('SELECT coalesce(max(position), 0) FROM events').pluck();
    this.selectSizes = db.prepare<[], [string, number]>('SELECT association, size FROM associations').raw();
    this.selectPosition = db
      .prepare<[string, number], number>('SELECT position FROM events WHERE association = ? AND sequence = ?')
      .pluck();
  }

  /**
   * Counts the events after one position and up to another. Events beyond the end of the file are estimated from the
   * average size of an event, and are at least one.
   */
  between(after: Position, upTo: Position): number {
    if (upTo <= after) return 0;
    const from = Number(after);
    const to = Number(upTo);
    const head = orThrow(this.selectHead.get(), 'the end of the log');
    const eventsInFile = this.countUpTo(Math.min(to, head)) - this.countUpTo(Math.min(from, head));
    if (to <= head) return eventsInFile;
    const bytesPerEvent = head === 0 ? usualBytes : head / this.countUpTo(head);
    const bytesBeyondFile = to - Math.max(from, head);
    return eventsInFile + Math.max(1, Math.round(bytesBeyondFile / bytesPerEvent));
  }

  private countUpTo(position: number): number {
    const count =
      this.countsByPosition.get(position) ??
      sumBy(this.selectSizes.all(), ([association, size]) => this.sequenceAt(position, association, size));
    this.countsByPosition.set(position, count);
    return count;
  }

  /**
   * Returns how many of an association's `size` events lie at or before a position. It uses a binary search in the
   * index of sequence numbers, since counting rows would read the whole log.
   */
  private sequenceAt(position: number, association: string, size: number): number {
    const isReached = (sequence: number): boolean => {
      // A damaged file may lack the event.
      const eventPosition = this.selectPosition.get(association, sequence);
      return eventPosition !== undefined && eventPosition <= position;
    };
    if (isReached(size)) return size;
    let lastReachedSequence = 0;
    let firstUnreachedSequence = size;
    while (firstUnreachedSequence - lastReachedSequence > 1) {
      const middle = Math.floor((lastReachedSequence + firstUnreachedSequence) / 2);
      if (isReached(middle)) lastReachedSequence = middle;
      else firstUnreachedSequence = middle;
    }
    return lastReachedSequence;
  }
}
