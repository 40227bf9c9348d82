import { orThrow, type EventId } from '@jointly/kernel';
import type { Database, Statement } from '@jointly/sqlite';
import type { Position } from '../../port';
import type { LostEvents } from '../errors';

/**
 * Each Jointly server keeps a copy of EventStoreDB's log in SQLite. If EventStoreDB has lost events, as after a
 * restore, that copy still has them. This class reads what is needed to find them. It never writes.
 */
export class CopiedEvents {
  private readonly lastPosition: Statement<[], number>;

  constructor(protected readonly db: Database) {
    this.lastPosition = db.prepare<[], number>('SELECT coalesce(max(position), 0) FROM events').pluck();
  }

  /** The position of the last event. */
  get head(): Position {
    return BigInt(orThrow(this.lastPosition.get(), 'the end of the copy'));
  }

  lastEventUpTo(position: Position): { readonly position: Position; readonly eventId: EventId } | undefined {
    const row = this.db
      .prepare<[Position], [number, EventId]>(
        'SELECT position, event_id FROM events WHERE position <= ? ORDER BY position DESC LIMIT 1',
      )
      .raw()
      .get(position);
    if (!row) return undefined;
    const [eventPosition, eventId] = row;
    return { position: BigInt(eventPosition), eventId };
  }

  /** Counts each association's events after a position. These are the lost events if EventStoreDB's log ends there. */
  eventsAfter(position: Position): LostEvents[] {
    // `NOT INDEXED` makes SQLite read only the rows after the position, and not walk a whole index by association.
    return this.db
      .prepare<[Position], LostEvents>(
        `SELECT association, min(sequence) AS "from", count(*) AS count FROM events NOT INDEXED
         WHERE position > ? GROUP BY association`,
      )
      .all(position);
  }
}
