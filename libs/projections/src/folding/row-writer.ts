import { getOrAdd, type AssociationId } from '@jointly/kernel';
import type { Database, Statement } from '@jointly/sqlite';
import { listColumns, listIndexes, quote, type Rows, type RowTable, type SqlValue } from '../tables';
import { placeholders, type Place, type TableWriter } from './table-writer';

/** Running a statement costs about as much as storing a row, so rows share one. */
const rowsPerInsert = 16;

/**
 * Writes a read model's table of plain rows, which have no key. `place` has the association and the number of the event
 * that is being folded. `waitingCount` and `changes` are about documents with keys, so they report nothing here.
 */
export class RowWriter<Row extends { [Column in keyof Row]: SqlValue }> implements Rows<Row>, TableWriter {
  readonly waitingCount = 0;
  /** The statements by the number of rows that they insert. */
  private readonly inserts = new Map<number, Statement<SqlValue[]>>();
  /** The values of the waiting rows, one row after the other. All belong to `association`. */
  private values: SqlValue[] = [];
  private association = '' as AssociationId;
  private rowCount = 0;

  constructor(
    private readonly database: Database,
    private readonly name: string,
    private readonly table: RowTable<Row>,
    private readonly place: Place,
  ) {}

  append(row: Row): void {
    const { association, sequence } = this.place;
    if (this.rowCount === rowsPerInsert || association !== this.association) this.flush();
    this.association = association;
    this.values.push(sequence);
    for (const column of this.table.columns) this.values.push(row[column]);
    this.rowCount++;
  }

  find(having: Partial<Row>, indexes = listIndexes(this.name, this.table).slice(0, 1)): (Row & { rowid: number })[] {
    const { database, name, place } = this;
    this.flush();
    // A file that is being folded from the start has no indexes yet, and each call would read the whole table.
    for (const { ddl } of indexes) database.exec(ddl);
    const conditions = ['association', ...Object.keys(having)].map((column) => `${quote(column)} IS ?`).join(' AND ');
    return database
      .prepare<unknown[], Row & { rowid: number }>(`SELECT rowid, * FROM ${quote(name)} WHERE ${conditions}`)
      .all(place.association, ...Object.values(having));
  }

  amend(having: Partial<Row>, change: (row: Row) => Row): void {
    const { database, name, table } = this;
    const matchingRows = this.find(having, listIndexes(name, table));
    const assignments = table.columns.map((column) => `${quote(column)} = ?`).join(', ');
    const update = database.prepare<SqlValue[]>(`UPDATE ${quote(name)} SET ${assignments} WHERE rowid = ?`);
    for (const row of matchingRows) {
      const changed = change(row);
      update.run(...table.columns.map((column) => changed[column]), row.rowid);
    }
  }

  changes(): never[] {
    return [];
  }

  flush(): void {
    if (this.rowCount === 0) return;
    const insert = getOrAdd(this.inserts, this.rowCount, () => this.prepareInsert(this.rowCount));
    insert.run(this.association, ...this.values);
    this.forgetRows();
  }

  afterCommit(): void {}

  afterRollback(): void {
    this.forgetRows();
  }

  private forgetRows(): void {
    this.values = [];
    this.rowCount = 0;
  }

  /** The first parameter is the association of all rows. */
  private prepareInsert(rowCount: number): Statement<SqlValue[]> {
    const columns = listColumns(this.table).map(quote);
    const rows = Array<string>(rowCount).fill(`(${placeholders(columns.length - 1)})`);
    return this.database.prepare<SqlValue[]>(
      `INSERT INTO ${quote(this.name)} (${columns.join(', ')}) SELECT ?, * FROM (VALUES ${rows.join(', ')})`,
    );
  }
}
