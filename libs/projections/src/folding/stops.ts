// A projection's file notes for which associations it lacks events. The table is created at the first stop.
import type { AssociationId } from '@jointly/kernel';
import type { Database } from '@jointly/sqlite';

/** The event at which a projection has stopped for one association. It has none of the event's data. */
export interface Stop {
  readonly association: AssociationId;
  /** The event's position in the log, as text. */
  readonly position: string;
  readonly sequence: number;
  readonly type: string;
  readonly error: string;
  /** The places in the code from which the error came. */
  readonly trace: readonly string[];
  /** Whether the file was new. Its state may then be far older than what readers have seen before. */
  readonly wasBeingPrepared: boolean;
}

export function readStops(database: Database): Stop[] {
  if (!database.prepare(`SELECT 1 FROM sqlite_schema WHERE name = 'checkpoint_stops'`).get()) return [];
  const texts = database.prepare('SELECT stop FROM checkpoint_stops').pluck().all() as string[];
  return texts.map((text) => JSON.parse(text) as Stop);
}

export function saveStop(database: Database, stop: Stop): void {
  database.exec('CREATE TABLE IF NOT EXISTS checkpoint_stops (association TEXT PRIMARY KEY, stop TEXT) STRICT');
  database.prepare('REPLACE INTO checkpoint_stops VALUES (?, ?)').run(stop.association, JSON.stringify(stop));
}
