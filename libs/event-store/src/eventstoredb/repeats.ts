import type { Position } from '../port';

/** The number of positions that are remembered, since answers may arrive in another order. */
const maxRememberedPositions = 10_000;

/**
 * Finds out whether an append wrote its events, or only repeated an earlier append. EventStoreDB answers both alike,
 * with the position of the events in the log. An append is a repeat if that position is not beyond the newest one that
 * was known when the append was sent, or if another append was already answered with the same position.
 */
export class Repeats {
  /** The positions of first appends. */
  private readonly firstPositions = new Set<Position>();

  /** @param newest the newest known position */
  constructor(private newest: Position) {}

  /** Call this before sending an append, and pass its result to `isRepeat`. */
  mark(): Position {
    return this.newest;
  }

  isRepeat(position: Position, mark: Position): boolean {
    if (position <= mark || this.firstPositions.has(position)) return true;
    this.firstPositions.add(position);
    if (position > this.newest) this.newest = position;
    if (this.firstPositions.size > maxRememberedPositions) {
      // A set keeps the order of insertion, so its first position is the oldest.
      const [oldest] = this.firstPositions;
      if (oldest !== undefined) this.firstPositions.delete(oldest);
    }
    return false;
  }
}
