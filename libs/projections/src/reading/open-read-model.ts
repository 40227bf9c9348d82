// How queries read the files of projections.
import { clamp } from 'es-toolkit';
import { DummyDriver, Kysely, SqliteAdapter, SqliteIntrospector, SqliteQueryCompiler } from 'kysely';
import type { CompiledQuery, DatabaseConnection, Driver } from 'kysely';
import { LRUCache } from 'lru-cache';
import type { Position } from '@jointly/event-store';
import type { AnyProjection, Projection } from '../projection';
import { projectionPath } from '../folding/projection-file';
import { ReadModelFile, type Repairs } from './read-model-file';
import type { ProjectionStatus } from './status';
import type { Schema } from '../tables';

type TablesOf<P> = P extends { readonly tables: infer Tables } ? Tables : never;
export type SchemaOf<P> = Schema<TablesOf<P>>;

type Connection = DatabaseConnection & { close(): unknown };

/** A driver that gives every query the same connection at once. Kysely's own driver would make queries take turns. */
const readingDriver = (file: Connection): Driver =>
  Object.assign(new DummyDriver(), {
    acquireConnection: async () => file,
    beginTransaction: async () => {
      throw new Error('Read models are only read.');
    },
  });

/**
 * Opens a read-only connection to a projection's file. A projector must have opened the file before.
 * @param repairs the status of the projector, if it runs in this process: damage of the file is reported to it
 */
export function openReadModel<P extends Pick<Projection, 'name' | 'foldVersion' | 'tables'>>(
  directory: string,
  projection: P,
  repairs?: Repairs,
): Kysely<SchemaOf<P>> {
  const path = projectionPath(directory, projection as unknown as AnyProjection);
  return readWith(new ReadModelFile(path, projection.name, repairs));
}

/** Returns a Kysely instance whose queries run on this connection. */
export function readWith<Database>(file: Connection): Kysely<Database> {
  const database = new Kysely<Database>({
    dialect: {
      createAdapter: () => new SqliteAdapter(),
      createDriver: () => readingDriver(file),
      createIntrospector: (database) => new SqliteIntrospector(database),
      createQueryCompiler: () => new SqliteQueryCompiler(),
    },
  });
  return Object.assign(database, {
    // Compiled queries go straight to the file. Most answers are cached there, and Kysely's own steps take longer.
    executeQuery: <Row>(query: CompiledQuery) => file.executeQuery<Row>(query),
    // Kysely would close only a driver that has run a query.
    destroy: async () => void file.close(),
  });
}

/**
 * The room that an answer takes in the cache. A list with a version of its own takes only its length, within these
 * bounds. Results have such a list for each joint action, and thousands of short ones must fit at once.
 */
const usualSize = 500;
const smallestSize = 25;

/**
 * Keeps answers until their projection has folded more events. Answers are kept unfiltered: what a viewer may see is
 * decided afterwards, so that no answer leaks from one viewer to another.
 */
export class AnswerCache {
  private readonly answers: LRUCache<string, { readonly version: Position | string; readonly answer: Promise<object> }>;

  constructor(
    private readonly status: Pick<ProjectionStatus, 'position'> & Partial<Pick<ProjectionStatus, 'timesRemade'>>,
    max = 500,
  ) {
    this.answers = new LRUCache({ maxSize: max * usualSize });
  }

  /**
   * Returns the cached answer to a question if its data has not changed. Otherwise it calls `read`, and caches that.
   * @param question the name of the query and its arguments, as text
   * @param version the version of the data that the answer depends on, if that is not the whole projection
   */
  async answer<Answer extends object>(
    projection: string,
    question: string,
    read: () => Promise<Answer>,
    version?: string,
  ): Promise<Answer> {
    // The position is read before the answer. So an answer may be newer than its position says, and is then read once
    // more, but it is never older.
    const currentVersion = version ?? this.status.position(projection);
    const key = `${projection} ${this.status.timesRemade?.(projection)} ${question}`;
    const cached = this.answers.get(key);
    if (cached?.version === currentVersion) return cached.answer as Promise<Answer>;
    const answer = read();
    const entry = { version: currentVersion, answer };
    this.answers.set(key, entry, { size: usualSize });
    answer.catch(() => this.answers.delete(key));
    const result = await answer;
    // The cache takes a new size only with a new object.
    if (version && Array.isArray(result) && this.answers.peek(key) === entry)
      this.answers.set(key, { ...entry }, { size: clamp(result.length, smallestSize, usualSize) });
    return result;
  }
}
