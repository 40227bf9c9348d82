// For those who keep something in memory about each document of a table, and bring it up to date.
import { sql } from 'kysely';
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

const isChanged = (after: number) => sql<boolean>`sequence > ${after}`;

export class ItemChanges {
  constructor(private readonly reader: Reader<typeof accounts>) {}

  /** The account items that events after this one made or changed. */
  async after(sequence: number): Promise<Changes> {
    const rows = await this.reader.from('items').where(isChanged(sequence)).select(['key', 'sequence']).execute();
    return toChanges(rows, this.reader.key(''), sequence);
  }
}

export class InvoiceChanges {
  constructor(private readonly reader: Reader<typeof memberInvoices>) {}

  /** The members' invoices that events after this one made or changed. */
  async after(sequence: number): Promise<Changes> {
    const rows = await this.reader.from('invoices').where(isChanged(sequence)).select(['key', 'sequence']).execute();
    return toChanges(rows, this.reader.key(''), sequence);
  }
}
