// For those who keep something in memory about each document of a table, and bring it up to date.
import type { accounts } from './accounts';
import type { memberInvoices } from './invoices';
import type { Reader } from './reader';

export interface Changes {
  readonly ids: readonly string[];
  /** The number of the last event that changed one of them. Give it to the next call. */
  readonly sequence: number;
}

interface ChangedRow {
  readonly key: string;
  readonly sequence: number;
}

const toChanges = (rows: readonly ChangedRow[], keyPrefix: string, after: number): Changes => ({
  ids: rows.map(({ key }) => key.slice(keyPrefix.length)),
  sequence: rows.reduce((last, { sequence }) => Math.max(last, sequence), after),
});

export class ItemChanges {
  constructor(private readonly reader: Reader<typeof accounts>) {}

  /** The account items that events after this one made or changed. */
  async after(sequence: number): Promise<Changes> {
    const changed = this.reader.from('items').where('sequence', '>', sequence);
    // In this order, SQLite follows an index that reads the file from start to end, which is four times faster.
    const rows = await changed.orderBy('since').select(['key', 'sequence']).execute();
    return toChanges(rows, this.reader.key(''), sequence);
  }
}

export class InvoiceChanges {
  constructor(private readonly reader: Reader<typeof memberInvoices>) {}

  /** The members' invoices that events after this one made or changed. */
  async after(sequence: number): Promise<Changes> {
    const changed = this.reader.from('invoices').where('sequence', '>', sequence);
    const rows = await changed.orderBy('book').orderBy('since').select(['key', 'sequence']).execute();
    return toChanges(rows, this.reader.key(''), sequence);
  }
}
