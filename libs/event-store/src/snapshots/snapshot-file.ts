import { createHash } from 'node:crypto';
import { NamedError, type JsonValue, type StreamId } from '@jointly/kernel';
import { openDatabase, type Database, type Statement } from '@jointly/sqlite';
import type { StoredSnapshot } from '../executor';

/** Stored in SQLite's `user_version`; 0 means a new file. */
const format = 1;

const schema = `
  CREATE TABLE snapshots (
    stream   TEXT    PRIMARY KEY,
    version  INTEGER NOT NULL,
    revision INTEGER NOT NULL,
    leaf     TEXT    NOT NULL,
    state    TEXT    NOT NULL,
    refusals TEXT    NOT NULL,
    commands BLOB    NOT NULL,
    checksum BLOB    NOT NULL
  ) STRICT;
  PRAGMA user_version = ${format};`;

/** One row of the table: a `StoredSnapshot` with `state` and `refusals` as JSON text, its stream, and a checksum. */
interface Row {
  readonly stream: StreamId;
  readonly version: number;
  readonly revision: number;
  readonly leaf: string;
  readonly state: string;
  readonly refusals: string;
  readonly commands: Buffer;
  readonly checksum: Buffer;
}

/** The content of the file is not what was written to it. */
class SnapshotsDamaged extends NamedError {
  constructor(why: string) {
    super(`The snapshots can't be used: ${why}.`);
  }
}

/**
 * Reads and writes the SQLite file that holds the latest snapshot, or saved state, of each long stream. The callers
 * decide what to do when the file is damaged.
 */
export class SnapshotFile {
  private readonly select: Statement<[StreamId], Row>;
  private readonly replace: Statement<[Row]>;

  private constructor(private readonly db: Database) {
    this.select = db.prepare('SELECT * FROM snapshots WHERE stream = ?');
    this.replace = db.prepare(
      'INSERT OR REPLACE INTO snapshots VALUES (@stream, @version, @revision, @leaf, @state, @refusals, @commands, @checksum)',
    );
  }

  /** @throws SnapshotsDamaged, SqliteError */
  static open(path: string): SnapshotFile {
    return SnapshotFile.openWith(openDatabase(path), (db) => {
      db.pragma('journal_mode = WAL');
      // Nobody waits until this file is on disk. Checksums detect what a power cut damaged.
      db.pragma('synchronous = OFF');
      if (readFormat(db) === 0) db.transaction(() => db.exec(schema)).immediate();
    });
  }

  /** Opens the file while another thread writes it. @throws SnapshotsDamaged, SqliteError */
  static openForReading(path: string): SnapshotFile {
    return SnapshotFile.openWith(openDatabase(path, { readonly: true, fileMustExist: true }), () => undefined);
  }

  private static openWith(db: Database, prepare: (db: Database) => void): SnapshotFile {
    try {
      prepare(db);
      const fileFormat = readFormat(db);
      if (fileFormat !== format) throw new SnapshotsDamaged(`their file has another format, ${String(fileFormat)}`);
      return new SnapshotFile(db);
    } catch (error) {
      db.close();
      throw error;
    }
  }

  /** @throws SnapshotsDamaged, SqliteError */
  read(stream: StreamId): StoredSnapshot | undefined {
    const row = this.select.get(stream);
    if (!row) return undefined;
    if (!calculateChecksum(row).equals(row.checksum))
      throw new SnapshotsDamaged(`that of ${stream} is not as it was written`);
    const { version, revision, leaf, commands } = row;
    const refusals = JSON.parse(row.refusals) as StoredSnapshot['refusals'];
    return { version, revision, leaf, state: JSON.parse(row.state) as JsonValue, refusals, commands };
  }

  /** @throws SqliteError */
  write(stream: StreamId, { state, refusals, ...snapshot }: StoredSnapshot): void {
    const row = { stream, ...snapshot, state: JSON.stringify(state), refusals: JSON.stringify(refusals) };
    this.replace.run({ ...row, checksum: calculateChecksum(row) });
  }

  close(): void {
    this.db.close();
  }
}

const readFormat = (db: Database): unknown => db.pragma('user_version', { simple: true });

function calculateChecksum({
  stream,
  version,
  revision,
  leaf,
  state,
  refusals,
  commands,
}: Omit<Row, 'checksum'>): Buffer {
  const hash = createHash('sha256').update(JSON.stringify([stream, version, revision, leaf, refusals]));
  return hash.update(state).update(commands).digest();
}
