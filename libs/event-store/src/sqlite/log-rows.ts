import type { AssociationId, EventId, StreamId } from '@jointly/kernel';
import { orThrow } from '@jointly/kernel/without-schemas';
import { hashLeaf, calculateTreeRoot, unpackRoots } from '@jointly/merkle';
import type { Database, Statement } from '@jointly/sqlite';
import type { LogIdentity, Position } from '../port';
import { EventCounter } from './event-counter';
import { openForReading } from './log-file';

const pageSize = 500;

/** One event as it is stored: its text, and the columns by which it is found. */
export interface LogRow {
  readonly sequence: number;
  readonly stream: StreamId;
  readonly revision: number;
  readonly eventId: EventId;
  /** The hash of `body`, which is the event's leaf in its association's hash tree. */
  readonly leaf: Buffer;
  /** The whole event as canonical JSON. */
  readonly body: string;
}

/** The number of an association's events, and the root of their hash tree. */
export interface LogTree {
  readonly association: AssociationId;
  readonly size: number;
  readonly root: Uint8Array;
}

/**
 * Checks that a stored event's text agrees with the hash and the other columns of its row.
 * @param leaf the hash of the text, if the caller has computed it already
 * @returns a description of the fault, or undefined if the row is sound
 */
export function findFaultInRow(association: AssociationId, row: LogRow, leaf = hashLeaf(row.body)): string | undefined {
  const { stream, revision, eventId, body } = row;
  if (!leaf.equals(row.leaf)) return 'its content was changed: it has another hash';
  // Parts of the event's canonical JSON that repeat the columns.
  const expectedParts = [
    `[{"association":"${association}",`,
    `"revision":${revision},"stream":"${stream}",`,
    `"eventId":"${eventId}"`,
  ];
  return expectedParts.every((part) => body.includes(part)) ? undefined : `the log finds it as ${eventId} in ${stream}`;
}

/** Reads all events of a file, one association after another. */
export class EventRows {
  private readonly selectPage: Statement<[AssociationId, number, number, number], LogRow>;

  constructor(protected readonly db: Database) {
    this.selectPage = db.prepare(
      `SELECT sequence, stream, revision, event_id AS eventId, leaf, body FROM events
       WHERE association = ? AND sequence BETWEEN ? AND ? ORDER BY sequence LIMIT ?`,
    );
  }

  /**
   * Lists the hash trees of all associations, sorted by name. The tree of 'platform' comes first. It holds the events
   * of the installation itself, on which the events of associations rely.
   */
  trees(): LogTree[] {
    return this.db
      .prepare<[], { association: AssociationId; size: number; frontier: Buffer }>(
        "SELECT association, size, frontier FROM associations ORDER BY association <> 'platform', association",
      )
      .all()
      .map(({ association, size, frontier }) => ({
        association,
        size,
        root: calculateTreeRoot({ size, roots: unpackRoots(frontier) }),
      }));
  }

  /** Reads an association's events between two sequence numbers, inclusive. Writers can work between two pages. */
  *rows(association: AssociationId, from = 1, to = Number.MAX_SAFE_INTEGER): Generator<LogRow> {
    for (let next = from; next <= to;) {
      const page = this.selectPage.all(association, next, to, pageSize);
      yield* page;
      if (page.length < pageSize) return;
      next = orThrow(page.at(-1), 'the last row of a full page').sequence + 1;
    }
  }
}

/** Reads the file of a log, or of a copy, to check or export it. A server may write to it meanwhile. */
export class LogRows extends EventRows {
  readonly identity: LogIdentity;
  readonly faultIn = findFaultInRow;
  private selectSize: Statement<[string], number> | undefined;
  private selectBodies: Statement<[string, string], Pick<LogRow, 'sequence' | 'body'>> | undefined;
  private selectChanged: Statement<[Position], AssociationId> | undefined;
  private counter: EventCounter | undefined;

  /** @throws LogMissing, LogDamaged, UnknownLogFormat */
  constructor(directory: string) {
    const { db, identity } = openForReading(directory);
    super(db);
    this.identity = identity;
  }

  /** The number of an event in its association's log; undefined if this file does not have it yet. */
  sequenceOf({ stream, revision }: { readonly stream: string; readonly revision: number }): number | undefined {
    return this.db
      .prepare<[string, number], number>('SELECT sequence FROM events WHERE stream = ? AND revision = ?')
      .pluck()
      .get(stream, revision);
  }

  /** The first and the last event of a stream, as the log has their text; undefined if it has none. */
  endsOf(stream: string): readonly [first: string, last: string] | undefined {
    const [first, last] = ['ASC', 'DESC'].map((direction) =>
      this.db
        .prepare<[string], string>(`SELECT body FROM events WHERE stream = ? ORDER BY revision ${direction} LIMIT 1`)
        .pluck()
        .get(stream),
    );
    return first === undefined || last === undefined ? undefined : [first, last];
  }

  /** The number of an association's events. */
  sizeOf(association: AssociationId): number {
    this.selectSize ??= this.db
      .prepare<[string], number>('SELECT size FROM associations WHERE association = ?')
      .pluck();
    return this.selectSize.get(association) ?? 0;
  }

  /**
   * The number of events after one position and up to another. Those that this file does not have yet are estimated.
   */
  eventsBetween(after: Position, upTo: Position): number {
    this.counter ??= new EventCounter(this.db);
    return this.counter.between(after, upTo);
  }

  /** The associations that have events after a position. Undefined if this file has not reached `head` yet. */
  changedAssociations(after: Position, head: Position): AssociationId[] | undefined {
    if (!this.db.prepare('SELECT 1 FROM events WHERE position >= ?').get(head)) return undefined;
    // CROSS JOIN makes SQLite read one index entry for each association, however many events are new.
    this.selectChanged ??= this.db
      .prepare<[Position], AssociationId>(
        `SELECT association FROM associations CROSS JOIN events USING (association)
         WHERE sequence = size AND position > ? AND association <> 'platform'`,
      )
      .pluck();
    return this.selectChanged.all(after);
  }

  /** The events with these sequence numbers, in no particular order. */
  numbered(association: AssociationId, sequences: readonly number[]): Pick<LogRow, 'sequence' | 'body'>[] {
    this.selectBodies ??= this.db.prepare(
      'SELECT sequence, body FROM events WHERE association = ? AND sequence IN (SELECT value FROM json_each(?))',
    );
    return this.selectBodies.all(association, JSON.stringify(sequences));
  }

  /** Reads all events of a stream at once, so it suits only short streams. */
  inStream(stream: StreamId): Pick<LogRow, 'sequence' | 'body'>[] {
    return this.db
      .prepare<[string], LogRow>('SELECT sequence, body FROM events WHERE stream = ? ORDER BY revision')
      .all(stream);
  }

  close(): void {
    this.db.close();
  }
}
