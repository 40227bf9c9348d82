import { setImmediate as nextTurn } from 'node:timers/promises';
import { openDatabase, type Database, type Statement } from '@jointly/sqlite';
import type { CompiledQuery, DatabaseConnection, QueryResult } from 'kysely';
import { LRUCache } from 'lru-cache';
import { isDamage, type Position } from '@jointly/event-store';
import { getOrAdd } from '@jointly/kernel';
import type { ProjectionStatus } from './status';

/**
 * A reader's link to the projector, which writes the file. Through it, the reader reports damage, and learns how far
 * the log is folded and whether the file was made again.
 */
export type Repairs = Pick<ProjectionStatus, 'position' | 'isReadable' | 'waitFor' | 'reportDamage' | 'timesRemade'>;

const maxCachedStatements = 500;

const maxWaitMs = 2_000;

/** After a query that took longer, other requests are answered first. */
const slowQueryMs = 10;

/** The most characters that are cached for all answers of a file, and for one answer. A longer answer is not cached. */
const answerCacheLimits = { maxSize: 1_000_000, maxEntrySize: 100_000 };

/** What was read, and the version of the file at that time. */
interface Answer {
  readonly version: unknown;
  readonly rows: readonly unknown[];
}

/**
 * A read-only connection to a file. Answers are kept until the file changes. If a projector runs in this process, it
 * makes the file again if it is damaged.
 */
export class ReadModelFile implements DatabaseConnection {
  private database: Database;
  private readonly statements = new LRUCache<string, Statement<unknown[]>>({ max: maxCachedStatements });
  private readonly answers = new LRUCache<string, Answer>({ ...answerCacheLimits, sizeCalculation: countCharacters });
  private timesRemade: number | undefined;
  private version: unknown;
  /** The position of the projector when `version` was read. */
  private versionAt: Position | undefined;

  constructor(
    private readonly path: string,
    private readonly projection: string,
    private readonly repairs: Repairs | undefined,
  ) {
    this.database = openFile(path);
    this.timesRemade = repairs?.timesRemade(projection);
  }

  /** @throws ProjectionBehind, ProjectionFaulted */
  async executeQuery<Row>({ sql, parameters }: CompiledQuery): Promise<QueryResult<Row>> {
    const anyPosition = 0n;
    // All queries pass here, so none reads a file that is still being prepared.
    if (this.repairs?.isReadable(this.projection) === false)
      await this.repairs.waitFor([this.projection], anyPosition, maxWaitMs);
    this.openAgainIfRemade();
    try {
      // The version is read before the rows, so that no answer is older than its version.
      const version = this.currentVersion();
      const question = JSON.stringify(parameters) + sql;
      const cachedAnswer = this.answers.get(question);
      if (cachedAnswer && cachedAnswer.version === version) return { rows: cachedAnswer.rows as Row[] };
      const startedAt = performance.now();
      const rows = this.prepared(sql).all(...parameters) as Row[];
      this.answers.set(question, { version, rows });
      if (performance.now() - startedAt > slowQueryMs) await nextTurn();
      return { rows };
    } catch (error) {
      if (isDamage(error)) this.repairs?.reportDamage(this.projection);
      throw error;
    }
  }

  /**
   * Returns SQLite's `data_version`, a number that changes when the projector commits. After a commit, the projector
   * reports a new position. So SQLite is only asked again when the position has changed. If no projector runs in this
   * process, SQLite is asked each time.
   */
  private currentVersion(): unknown {
    const position = this.repairs?.position(this.projection);
    if (position === undefined || position !== this.versionAt)
      this.version = this.prepared('PRAGMA data_version').pluck().get();
    this.versionAt = position;
    return this.version;
  }

  private prepared(sql: string): Statement<unknown[]> {
    return getOrAdd(this.statements, sql, () => this.database.prepare<unknown[]>(sql));
  }

  streamQuery(): never {
    throw new Error('Read models are read page by page, since a stream would hold up all other queries.');
  }

  close(): void {
    this.database.close();
  }

  private openAgainIfRemade(): void {
    const timesRemade = this.repairs?.timesRemade(this.projection);
    if (timesRemade === this.timesRemade) return;
    this.statements.clear();
    this.answers.clear();
    this.database.close();
    this.database = openFile(this.path);
    this.timesRemade = timesRemade;
    this.versionAt = undefined;
  }
}

function countCharacters({ rows }: Answer, question: string): number {
  let length = question.length;
  for (const row of rows) for (const value of Object.values(row as object)) length += String(value).length;
  return length;
}

/**
 * Opens the file and reads from it at once. SQLite opens the write-ahead log by its name only at the first read. If the
 * file were replaced before that read, the old file would be read with the write-ahead log of the new one.
 */
function openFile(path: string): Database {
  const database = openDatabase(path, { readonly: true, fileMustExist: true });
  try {
    database.pragma('data_version');
    // The driver would keep 16 MB of each file, although the operating system has the same pages.
    database.pragma('cache_size = -2000');
  } catch {
    // The first query meets the same fault, which is then repaired or reported.
  }
  return database;
}
