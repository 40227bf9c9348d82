import { getOrAdd } from '@jointly/kernel';
import type { Database, Statement } from '@jointly/sqlite';
import { listColumns, quote, type DocumentTable, type From, type SqlValue } from '../tables';
import { placeholders, type Place } from './table-writer';

/** Reads and writes the rows of a table of documents. */
export class DocumentRows<Document extends object> {
  private readonly select: Statement<[string], string>;
  private readonly upsert: Statement<SqlValue[]>;
  /** The statements by their assignments of extra columns. */
  private readonly updates = new Map<string, Statement<SqlValue[]>>();
  private readonly extraColumns: readonly { readonly assignment: string; readonly from: From<Document> }[];

  constructor(
    private readonly database: Database,
    private readonly name: string,
    table: DocumentTable<Document>,
  ) {
    const columns = listColumns(table).map(quote);
    // The first two columns are the key and the association, which stay the same.
    const assignments = columns.slice(2).map((column) => `${column} = excluded.${column}`);
    this.select = database.prepare<[string], string>(`SELECT document FROM ${quote(name)} WHERE key = ?`).pluck();
    this.upsert = database.prepare<SqlValue[]>(
      `INSERT INTO ${quote(name)} (${columns.join(', ')}) VALUES (${placeholders(columns.length)})
       ON CONFLICT (key) DO UPDATE SET ${assignments.join(', ')}`,
    );
    this.extraColumns = Object.entries<From<Document>>(table.columns).map(([column, from]) => ({
      assignment: `, ${quote(column)} = ?`,
      from,
    }));
  }

  read(key: string): Document | undefined {
    const text = this.select.get(key);
    return text === undefined ? undefined : (JSON.parse(text) as Document);
  }

  /**
   * @param storedValues the result of the last call for this key, if the caller still has it
   * @returns the values of the extra columns
   */
  write(key: string, place: Place, document: Document, storedValues: readonly SqlValue[] | undefined): SqlValue[] {
    const text = JSON.stringify(document);
    const values = this.extraColumns.map(({ from }) =>
      typeof from === 'function' ? from(document) : (document[from] as SqlValue),
    );
    if (storedValues) {
      // SQLite rewrites every index of a column that is set, even if its value stays the same.
      const hasChanged = (_: unknown, index: number): boolean => values[index] !== storedValues[index];
      const assignments = this.extraColumns.filter(hasChanged).map(({ assignment }) => assignment);
      this.prepareUpdate(assignments.join('')).run(place.sequence, text, ...values.filter(hasChanged), key);
    } else {
      this.upsert.run(key, place.association, place.sequence, text, ...values);
    }
    return values;
  }

  private prepareUpdate(assignments: string): Statement<SqlValue[]> {
    return getOrAdd(this.updates, assignments, () =>
      this.database.prepare<SqlValue[]>(
        `UPDATE ${quote(this.name)} SET sequence = ?, document = ?${assignments} WHERE key = ?`,
      ),
    );
  }
}
