import type { Position } from '../port';

/** The number of positions that are remembered, since answers may arrive in another order. */
const mostRemembered = 10_000;

/**
 * Distinguishes a repeated append from a first one, since the server answers both alike. The position of a first append
 * is beyond all positions that were known when it was sent, and no other append has it.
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
    if (this.firstPositions.size > mostRemembered) {
      // A set keeps the order of insertion, so its first position is the oldest.
      const [oldest] = this.firstPositions;
      if (oldest !== undefined) this.firstPositions.delete(oldest);
    }
    return false;
  }
}
