import type { Database, Statement } from '@jointly/sqlite';
import { LRUCache } from 'lru-cache';
import { getOrAdd, upToEntries, type AssociationId } from '@jointly/kernel';
import { MissingDocument } from '../errors';
import {
  listColumns,
  listIndexes,
  quote,
  documentKey,
  withChange,
  type AnyTable,
  type Changed,
  type DocumentTable,
  type Documents,
  type From,
  type RowTable,
  type Rows,
  type SqlValue,
  type Change,
  type DocumentId,
} from '../tables';

/** The place of the event that is being folded. All writers share one object, which changes with each event. */
export interface Place {
  association: AssociationId;
  sequence: number;
}

/**
 * Writes the changes of one table. Rows are written at once. Changed documents wait in memory and are written together,
 * each once.
 */
export interface TableWriter {
  /** The number of waiting documents. */
  readonly waitingCount: number;
  /** The waiting documents in the order of the events that changed them last, with the place of that event. */
  changes(): Iterable<Changed<object> & Place>;
  /** Writes the waiting documents. Called inside the transaction. */
  flush(): void;
  /** Called after the transaction was committed. */
  afterCommit(): void;
  /** Called after the transaction was rolled back, so that documents are read from disk again. */
  afterRollback(): void;
}

export const createTableWriter = (database: Database, name: string, table: AnyTable, place: Place): TableWriter =>
  table.kind === 'documents'
    ? new DocumentWriter(database, name, table, place)
    : new RowWriter(database, name, table, place);

const maxCachedDocuments = 5_000;

type Waiting<Document> = { readonly document: () => Document } & Readonly<Place>;

class DocumentWriter<Document extends object> implements Documents<Document>, TableWriter {
  /** Documents that wait to be written. */
  private readonly waitingDocuments = new Map<string, Waiting<Document>>();
  /** A cache of documents as the file contains them. False stands for one that it does not contain. */
  private readonly cache = new LRUCache<string, Document | false>(upToEntries(maxCachedDocuments));
  private readonly select: Statement<[string], string>;
  private readonly upsert: Statement<SqlValue[]>;
  /** For each extra column, the function that takes its value from a document. */
  private readonly extract: readonly ((document: Document) => SqlValue)[];

  constructor(
    database: Database,
    name: string,
    table: DocumentTable<Document>,
    private readonly place: Place,
  ) {
    const columns = listColumns(table);
    // The first column is the key, which stays the same.
    const assignments = columns.slice(1).map((column) => `${quote(column)} = excluded.${quote(column)}`);
    this.extract = Object.values<From<Document>>(table.columns).map((from) =>
      typeof from === 'function' ? from : (document) => document[from] as SqlValue,
    );
    this.select = database.prepare<[string], string>(`SELECT document FROM ${quote(name)} WHERE key = ?`).pluck();
    this.upsert = database.prepare<SqlValue[]>(
      `${buildInsertSql(name, columns)} ON CONFLICT (key) DO UPDATE SET ${assignments.join(', ')}`,
    );
  }

  get waitingCount(): number {
    return this.waitingDocuments.size;
  }

  get(id: DocumentId): Document | undefined {
    const key = this.key(id);
    return this.waitingDocuments.get(key)?.document() ?? this.stored(key);
  }

  getOrThrow(id: DocumentId): Document {
    const document = this.get(id);
    if (!document) throw new MissingDocument(this.key(id));
    return document;
  }

  update(id: DocumentId, change: Change<Document>): void {
    this.put(id, withChange(this.getOrThrow(id), change));
  }

  put(id: DocumentId, document: Document): void {
    this.putLazily(id, () => document);
  }

  putLazily(id: DocumentId, document: () => Document): void {
    this.waitingDocuments.set(this.key(id), {
      document,
      association: this.place.association,
      sequence: this.place.sequence,
    });
  }

  *changes(): Generator<Changed<Document> & Place> {
    // oxlint-disable-next-line jointly/no-hand-written-idiom -- a rebuild sorts every changed document, and sortBy does more work for each comparison
    const inOrder = [...this.waitingDocuments].sort(([, a], [, b]) => a.sequence - b.sequence);
    for (const [key, { document, ...place }] of inOrder)
      yield { before: this.stored(key), after: document(), ...place };
  }

  flush(): void {
    for (const [key, { document: makeDocument, association, sequence }] of this.waitingDocuments) {
      const document = makeDocument();
      const columns = this.extract.map((extractColumn) => extractColumn(document));
      this.upsert.run(key, association, sequence, JSON.stringify(document), ...columns);
      this.cache.set(key, document);
    }
  }

  afterCommit(): void {
    this.waitingDocuments.clear();
  }

  afterRollback(): void {
    this.waitingDocuments.clear();
    this.cache.clear();
  }

  private key(id: DocumentId): string {
    return documentKey(this.place.association, id);
  }

  private stored(key: string): Document | undefined {
    const read = (): Document | false => {
      const text = this.select.get(key);
      return text === undefined ? false : (JSON.parse(text) as Document);
    };
    return getOrAdd(this.cache, key, read) || undefined;
  }
}

class RowWriter<Row extends { [Column in keyof Row]: SqlValue }> implements Rows<Row>, TableWriter {
  readonly waitingCount = 0;
  private readonly statement: Statement<SqlValue[]>;

  constructor(
    private readonly database: Database,
    private readonly name: string,
    private readonly table: RowTable<Row>,
    private readonly place: Place,
  ) {
    this.statement = database.prepare<SqlValue[]>(buildInsertSql(name, listColumns(table)));
  }

  append(row: Row): void {
    const { association, sequence } = this.place;
    this.statement.run(association, sequence, ...this.table.columns.map((column) => row[column]));
  }

  amend(having: Partial<Row>, change: (row: Row) => Row): void {
    const { database, name, table, place } = this;
    // A file that is being folded from the start has no indexes yet, and each call would read the whole table.
    for (const { ddl } of listIndexes(name, table)) database.exec(ddl);
    const conditions = ['association', ...Object.keys(having)].map((column) => `${quote(column)} IS ?`).join(' AND ');
    const assignments = table.columns.map((column) => `${quote(column)} = ?`).join(', ');
    const matchingRows = database
      .prepare<unknown[], Row & { rowid: number }>(`SELECT rowid, * FROM ${quote(name)} WHERE ${conditions}`)
      .all(place.association, ...Object.values(having));
    const update = database.prepare<SqlValue[]>(`UPDATE ${quote(name)} SET ${assignments} WHERE rowid = ?`);
    for (const row of matchingRows) {
      const changed = change(row);
      update.run(...table.columns.map((column) => changed[column]), row.rowid);
    }
  }

  // Rows are written at once. Nothing waits in memory, so the remaining methods have nothing to do.
  *changes(): Generator<never> {}

  flush(): void {}

  afterCommit(): void {}

  afterRollback(): void {}
}

const buildInsertSql = (name: string, columns: readonly string[]): string =>
  `INSERT INTO ${quote(name)} (${columns.map(quote).join(', ')}) VALUES (${columns.map(() => '?').join(', ')})`;
