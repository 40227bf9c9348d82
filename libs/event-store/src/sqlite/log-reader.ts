import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  orThrow,
  readLeafBody,
  type AssociationId,
  type EventId,
  type StoredEvent,
  type StreamId,
} from '@jointly/kernel';
import type { Database, Statement } from '@jointly/sqlite';
import { isTransient } from '../transient-fault';
import type { FeedBatch, LogIdentity, Position, SequencedEvent, SequenceReader } from '../port';
import { withAdvice, openForReading } from './log-file';

const pageSize = 500;

type Row = readonly [position: number, sequence: number, body: string];

/**
 * Reads the log's file on a connection of its own. It sees every commit and never blocks a writer, since it holds no
 * read transaction across an `await`. Other work can run between two pages.
 */
export class LogReader implements SequenceReader {
  readonly identity: LogIdentity;
  private readonly db: Database;
  private readonly selectStream: Statement<[StreamId, number, number, number], string>;
  private readonly selectAssociation: Statement<[AssociationId, number, number], Row>;
  private readonly selectAfter: Statement<[Position, number], Row>;
  private readonly selectById: Statement<[EventId], string>;
  private readonly selectHead: Statement<[], number>;
  private readonly selectIdAt: Statement<[Position], EventId>;

  /** @throws LogMissing, LogDamaged, UnknownLogFormat */
  constructor(private readonly directory: string) {
    const { db, identity } = openForReading(directory);
    // States are cached, so few pages are read twice.
    db.pragma('cache_size = -2000');
    this.db = db;
    this.identity = identity;
    this.selectStream = db
      .prepare<[StreamId, number, number, number], string>(
        'SELECT body FROM events WHERE stream = ? AND revision BETWEEN ? AND ? ORDER BY revision LIMIT ?',
      )
      .pluck();
    this.selectAssociation = db
      .prepare<[AssociationId, number, number], Row>(
        'SELECT position, sequence, body FROM events WHERE association = ? AND sequence >= ? ORDER BY sequence LIMIT ?',
      )
      .raw();
    this.selectAfter = db
      .prepare<[Position, number], Row>(
        'SELECT position, sequence, body FROM events WHERE position > ? ORDER BY position LIMIT ?',
      )
      .raw();
    this.selectById = db.prepare<[EventId], string>('SELECT body FROM events WHERE event_id = ?').pluck();
    this.selectHead = db.prepare<[], number>('SELECT coalesce(max(position), 0) FROM events').pluck();
    this.selectIdAt = db.prepare<[Position], EventId>('SELECT event_id FROM events WHERE position = ?').pluck();
  }

  async *readStream(stream: StreamId, from = 0, to = Number.MAX_SAFE_INTEGER): AsyncGenerator<readonly StoredEvent[]> {
    for (let next = from; next <= to; next += pageSize) {
      const page = this.read(() => this.selectStream.all(stream, next, to, pageSize).map(readLeafBody));
      if (page.length > 0) yield page;
      if (page.length < pageSize) return;
      await nextTurn();
    }
  }

  async *readAssociation(association: AssociationId, fromSequence = 1): AsyncGenerator<readonly SequencedEvent[]> {
    for (let next = fromSequence; ; next += pageSize) {
      const page = this.read(() => this.selectAssociation.all(association, next, pageSize).map(toSequencedEvent));
      if (page.length > 0) yield page;
      if (page.length < pageSize) return;
      await nextTurn();
    }
  }

  findEvent(id: EventId): StoredEvent | undefined {
    return this.read(() => this.selectById.all(id).map(readLeafBody)[0]);
  }

  head(): Position {
    const position = this.read(() => this.selectHead.get());
    return BigInt(orThrow(position, 'the end of the log'));
  }

  eventAt(position: Position): EventId | undefined {
    return this.read(() => this.selectIdAt.get(position));
  }

  /** Reads up to `limit` events of all associations after a position. */
  batch(after: Position, limit: number): FeedBatch {
    const events = this.read(() => this.selectAfter.all(after, limit).map(toSequencedEvent));
    const through = events.at(-1)?.position ?? after;
    return { events, through, caughtUp: events.length < limit || through === this.head() };
  }

  close(): void {
    this.db.close();
  }

  /**
   * Runs a read, and turns an error that means damage into `LogDamaged`. A temporary fault is thrown unchanged, so that
   * the caller tries again.
   */
  private read<Result>(work: () => Result): Result {
    try {
      return work();
    } catch (error) {
      throw isTransient(error) ? error : withAdvice(error, this.directory);
    }
  }
}

const toSequencedEvent = ([position, sequence, body]: Row): SequencedEvent =>
  Object.assign(readLeafBody(body), { sequence, position: BigInt(position) });
