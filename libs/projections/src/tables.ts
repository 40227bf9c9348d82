import type { AssociationId } from '@jointly/kernel';
import type { EventLists, EventListTable } from './event-lists';

/** The values that a column can hold. */
export type SqlValue = string | number | null;

/** The name of a field of the document, or a function that computes the column from the document. */
export type From<Document> =
  | { [Name in keyof Document & string]-?: Document[Name] extends SqlValue ? Name : never }[keyof Document & string]
  | ((document: Document) => SqlValue);

/**
 * A table with one JSON document per key. Every row also has `key`, `association` and the `sequence` of the event that
 * last changed it. `columns` are copies of parts of the document, so that queries can filter and sort by an index.
 */
export interface DocumentTable<Document extends object, Column extends string = string> {
  readonly kind: 'documents';
  readonly columns: Readonly<Record<Column, From<Document>>>;
  readonly indexes: readonly (readonly (Column | 'association' | 'sequence')[])[];
  /** Never set. TypeScript finds the type of the documents by it. */
  readonly __document?: Document;
}

/** A table of rows that have no key. Every row also has the `association` and `sequence` of its event. */
export interface RowTable<Row extends { [Column in keyof Row]: SqlValue }> {
  readonly kind: 'rows';
  readonly columns: readonly (keyof Row & string)[];
  readonly indexes: readonly (readonly ((keyof Row & string) | 'association' | 'sequence')[])[];
  /** Never set, like `__document`. */
  readonly __row?: Row;
}

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- it fits all types, which TypeScript can only write with any
export type AnyTable = DocumentTable<any> | RowTable<any>;

/** Declares a table of documents. */
export const documents = <Document extends object, Column extends string = never>({
  columns,
  indexes = [],
}: Partial<Pick<DocumentTable<Document, Column>, 'columns' | 'indexes'>> = {}): DocumentTable<Document, Column> => ({
  kind: 'documents',
  columns: columns ?? ({} as Record<Column, never>),
  indexes,
});

/** Declares a table of rows. */
export const rows = <Row extends { [Column in keyof Row]: SqlValue }>(
  definition: Omit<RowTable<Row>, 'kind' | '__row'>,
): RowTable<Row> => ({ kind: 'rows', ...definition });

/** An id may consist of several parts. */
export type DocumentId = string | readonly string[];

/** The id of a document about the association as a whole. */
export const wholeAssociation: DocumentId = [];

/** Ids are unique only within an association, so the key of a row begins with the association. */
export const documentKey = (association: AssociationId, id: DocumentId): string =>
  typeof id === 'string' ? `${association}/${id}` : [association, ...id].join('/');

/** New values of a document's fields, or a function that returns them. The other fields stay. */
export type Change<Document> = Partial<Document> | ((document: Document) => Partial<Document>);

export const withChange = <Document>(document: Document, change: Change<Document>): Document => ({
  ...document,
  ...(typeof change === 'function' ? change(document) : change),
});

/** What a fold can do with a table of documents. It reaches only those of the event's association. */
export interface Documents<Document extends object> {
  get(id: DocumentId): Document | undefined;
  /** @throws MissingDocument */
  getOrThrow(id: DocumentId): Document;
  /** Stores a document. The caller must not change it afterwards. */
  put(id: DocumentId, document: Document): void;
  /** @throws MissingDocument */
  update(id: DocumentId, change: Change<Document>): void;
  /**
   * Stores the result of `document` when the batch is written. This saves time for documents that are expensive to make
   * and change often.
   */
  putLazily(id: DocumentId, document: () => Document): void;
}

/** A document that is about to be written, and the one that is stored so far. */
export interface Changed<Document> {
  readonly before: Document | undefined;
  readonly after: Document;
}

/**
 * Functions that keep totals of a table in other tables, by the name of the table that is summed. A function is called
 * once for each changed document before that is written, however many events have changed the document.
 */
export type Totals<Tables> = {
  readonly [Name in keyof Tables]?: Tables[Name] extends {
    kind: 'documents';
    __document?: infer Document extends object;
  }
    ? (changed: Changed<Document>, tables: Writers<Tables>) => void
    : never;
};

/** The functions of a table of rows that a fold can use. */
export interface Rows<Row> {
  append(row: Row): void;
  /** Reads the rows of the event's association that have these values. The table's first index must begin with them. */
  find(having: Partial<Row>): Row[];
  /** Changes the rows of the event's association that have these values. It is slow, and meant for rare events. */
  amend(having: Partial<Row>, change: (row: Row) => Row): void;
}

/** The writers of a projection's tables, by name. */
export type Writers<Tables> = {
  readonly [Name in keyof Tables]: Tables[Name] extends {
    kind: 'documents';
    __document?: infer Document extends object;
  }
    ? Documents<Document>
    : Tables[Name] extends EventListTable
      ? EventLists
      : Tables[Name] extends { kind: 'rows'; __row?: infer Row }
        ? Rows<Row>
        : never;
};

type Place = { association: string; sequence: number };

/** A stored row, as queries read it. */
type StoredRow<Table> =
  Table extends DocumentTable<infer _Document, infer Column>
    ? { key: string; document: string } & Place & Record<Column, SqlValue>
    : Table extends { kind: 'rows'; __row?: infer Row }
      ? Row & Place
      : never;

/** The tables of a projection in the form that Kysely needs. */
export type Schema<Tables> = { [Name in keyof Tables & string]: StoredRow<Tables[Name]> };

export const listColumns = (table: AnyTable): string[] =>
  table.kind === 'documents'
    ? ['key', 'association', 'sequence', 'document', ...Object.keys(table.columns)]
    : ['association', 'sequence', ...table.columns];

/** Returns the statement that creates a table. Columns have no type, so that SQLite stores each value unchanged. */
export function tableDdl(name: string, table: AnyTable): string {
  const columns = listColumns(table).map((column) => (column === 'key' ? 'key PRIMARY KEY' : quote(column)));
  if ('isEventLists' in table)
    return `CREATE TABLE ${quote(name)} (${columns.join(', ')}, PRIMARY KEY (association, id, sequence)) WITHOUT ROWID;`;
  return `CREATE TABLE ${quote(name)} (${columns.join(', ')});`;
}

/** The name of each index of a table, and the statement that creates it unless it exists. */
export const listIndexes = (name: string, table: AnyTable): { readonly name: string; readonly ddl: string }[] =>
  table.indexes.map((columns, number) => {
    const index = `${name}_${number}`;
    const ddl = `CREATE INDEX IF NOT EXISTS ${quote(index)} ON ${quote(name)} (${columns.map(quote).join(', ')})`;
    return { name: index, ddl };
  });

export const quote = (identifier: string): string => `"${identifier.replaceAll('"', '""')}"`;
