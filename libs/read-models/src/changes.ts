// The search keeps something in memory about each account item and invoice. These queries tell it which of them have
// changed since it last asked. A bookmark records how far it has read.
import { sql } from 'kysely';
import type { accounts, ItemDocument } from './accounts';
import type { MemberInvoiceDocument, memberInvoices } from './invoices';
import type { Reader } from './reader';
import { parseFields, selectFields } from './some-fields';

/** How far a table was read. */
export interface Bookmark {
  /** The number of the last event that changed a document that was read. */
  readonly sequence: number;
  /** An event's number. Documents that appeared before it are posted, rejected or issued, and are not read again. */
  readonly since: number;
  /** The number of the last event that could change items of any age. */
  readonly rewoundFor?: number;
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
 * Returns the ids of the rows that changed after the bookmark `before`, and the next bookmark. The next bookmark begins
 * at the first row that still has the `waitingStatus`, since only such rows can change again.
 * @param rows the rows from the bookmark on, the earliest first
 */
function toChanges(rows: readonly Row[], waitingStatus: string, keyPrefix: string, before: Bookmark): Changes {
  const changedRows = rows.filter(({ sequence }) => sequence > before.sequence);
  const firstWaitingRow = rows.find(({ status }) => status === waitingStatus);
  const { since } = firstWaitingRow ?? rows.at(-1) ?? before;
  const sequence = changedRows.reduce((last, row) => Math.max(last, row.sequence), before.sequence);
  // The key of a row is a prefix for the association, followed by the document's id.
  const ids = changedRows.map(({ key }) => key.slice(keyPrefix.length));
  return { ids, bookmark: { ...before, sequence, since } };
}

const isNewOrWaiting = ({ since, sequence }: Bookmark, waitingStatus: string) =>
  sql<boolean>`since >= ${since} AND (sequence > ${sequence} OR status = ${waitingStatus})`;

/**
 * Reopening a financial year moves the dates of items of any age, and a batch's new title changes their purpose. After
 * such a change, the bookmark goes back to the oldest item, and to an event before that change.
 * @param lastChange the number of the last such event
 */
function rewindFor(lastChange: number, bookmark: Bookmark): Bookmark {
  if (bookmark.rewoundFor === lastChange) return bookmark;
  return { since: 0, sequence: Math.min(bookmark.sequence, lastChange - 1), rewoundFor: lastChange };
}

/** Some fields of a document. A field that the document lacks is null. */
type Fields<Stored, Name extends keyof Stored> = {
  readonly [Field in Name]-?: Exclude<Stored[Field], undefined> | (undefined extends Stored[Field] ? null : never);
};

const searchedItemFields = [
  'id',
  'kind',
  'partyId',
  'bookId',
  'datedAt',
  'paidAt',
  'since',
  'undoesId',
  'reference',
  'isPartOfRow',
  'reason',
  'purpose',
  'invoiceNumber',
  'amount',
  'originalAmount',
  'foreignAmount',
] as const;

export type SearchedItem = Fields<ItemDocument, (typeof searchedItemFields)[number]> & {
  readonly paymentReference: string | null;
};

export class ItemChanges {
  constructor(private readonly reader: Reader<typeof accounts>) {}

  /**
   * Lists the items that were entered, decided on or given another date or title after the bookmark. A reversal is
   * listed, but the item that it takes back is not.
   */
  async after(bookmark: Bookmark): Promise<Changes> {
    const lastChange = Math.max(await this.lastChangeOf('years'), await this.lastChangeOf('retitledBatches'));
    const start = rewindFor(lastChange, bookmark);
    const items = this.reader.from('items').where(isNewOrWaiting(start, 'ENTERED'));
    const rows = await items.select(columns).orderBy('since').execute();
    return toChanges(rows, 'ENTERED', this.reader.key(''), start);
  }

  private async lastChangeOf(table: 'years' | 'retitledBatches'): Promise<number> {
    const query = this.reader.from(table).select(sql<number>`coalesce(max(sequence), 0)`.as('last'));
    return (await query.executeTakeFirstOrThrow()).last;
  }

  async read(ids: readonly string[]): Promise<SearchedItem[]> {
    const rows = await this.reader
      .fromIds('items', ids)
      .select(selectFields(searchedItemFields).as('fields'))
      .select(sql<string | null>`"paymentReference"`.as('paymentReference'))
      .execute();
    return rows.map(({ fields, paymentReference }) =>
      Object.assign(parseFields<SearchedItem>(searchedItemFields, fields), { paymentReference }),
    );
  }
}

const searchedInvoiceFields = [
  'id',
  'enterpriseId',
  'actionKind',
  'actionId',
  'bookId',
  'issuedAt',
  'since',
  'number',
  'paymentReference',
  'total',
] as const;

export type SearchedInvoice = Fields<MemberInvoiceDocument, (typeof searchedInvoiceFields)[number]>;

export class InvoiceChanges {
  constructor(private readonly reader: Reader<typeof memberInvoices>) {}

  /** Lists the members' invoices that were made or got their numbers after the bookmark. */
  async after(bookmark: Bookmark): Promise<Changes> {
    const invoices = this.reader.from('invoices').where(isNewOrWaiting(bookmark, 'UNISSUED'));
    const rows = await invoices.select(columns).orderBy('since').execute();
    return toChanges(rows, 'UNISSUED', this.reader.key(''), bookmark);
  }

  /** Leaves out the invoices that have no number yet. */
  async read(ids: readonly string[]): Promise<SearchedInvoice[]> {
    const rows = await this.reader
      .fromIds('invoices', ids)
      .select(selectFields(searchedInvoiceFields).as('fields'))
      .execute();
    const invoices = rows.map(({ fields }) => parseFields<SearchedInvoice>(searchedInvoiceFields, fields));
    return invoices.filter(({ number }) => number !== null);
  }
}
