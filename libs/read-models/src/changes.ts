// The search keeps something in memory about each account item and invoice. These queries tell it which of them have
// changed since it last asked. A bookmark records how far it has read.
import { sql } from 'kysely';
import type { accounts } from './accounts';
import type { memberInvoices } from './invoices';
import type { Reader } from './reader';

/** How far a table was read. */
export interface Bookmark {
  /** The number of the last event that changed a document that was read. */
  readonly sequence: number;
  /** All documents that appeared before this event are posted, rejected or issued. They are not looked at again. */
  readonly since: number;
  /** The number of the last event that changed the financial years. */
  readonly years?: number;
}

export const firstBookmark: Bookmark = { sequence: 0, since: 0 };

export interface Changes {
  readonly ids: readonly string[];
  readonly bookmark: Bookmark;
}

interface Row {
  readonly key: string;
  readonly sequence: number;
  readonly since: number;
  readonly status: unknown;
}

const columns = ['key', 'sequence', sql<number>`since`.as('since'), 'status'] as const;

/**
 * The next bookmark begins at the first row that still waits, since only such rows can change again.
 * @param rows the rows from the bookmark on, the earliest first
 */
function toChanges(rows: readonly Row[], waitingStatus: string, keyPrefix: string, before: Bookmark): Changes {
  const changed = rows.filter(({ sequence }) => sequence > before.sequence);
  const { since } = rows.find(({ status }) => status === waitingStatus) ?? rows.at(-1) ?? before;
  const sequence = changed.reduce((last, row) => Math.max(last, row.sequence), before.sequence);
  return { ids: changed.map(({ key }) => key.slice(keyPrefix.length)), bookmark: { ...before, sequence, since } };
}

const isNewOrWaiting = ({ since, sequence }: Bookmark, waitingStatus: string) =>
  sql<boolean>`since >= ${since} AND (sequence > ${sequence} OR status = ${waitingStatus})`;

export class ItemChanges {
  constructor(private readonly reader: Reader<typeof accounts>) {}

  /**
   * Lists the items that were entered, decided on or given another date after the bookmark. An item that they take back
   * is not listed.
   */
  async after(bookmark: Bookmark): Promise<Changes> {
    const lastChange = this.reader.from('years').select(sql<number>`coalesce(max(sequence), 0)`.as('years'));
    const { years } = await lastChange.executeTakeFirstOrThrow();
    // Reopening a year moves the dates of items of any age.
    const rewound = { ...bookmark, since: 0, sequence: Math.min(bookmark.sequence, years - 1), years };
    const start = years === bookmark.years ? bookmark : rewound;
    const items = this.reader.from('items').where(isNewOrWaiting(start, 'ENTERED'));
    const rows = await items.select(columns).orderBy('since').execute();
    return toChanges(rows, 'ENTERED', this.reader.key(''), start);
  }
}

export class InvoiceChanges {
  constructor(private readonly reader: Reader<typeof memberInvoices>) {}

  /** Lists the members' invoices that were made or got their numbers after the bookmark. */
  async after(bookmark: Bookmark): Promise<Changes> {
    const invoices = this.reader.from('invoices').where(isNewOrWaiting(bookmark, 'UNISSUED'));
    const rows = await invoices.select(columns).orderBy('since').execute();
    return toChanges(rows, 'UNISSUED', this.reader.key(''), bookmark);
  }
}
