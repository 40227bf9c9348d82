import { money, type CommandId, type Instant } from '@jointly/kernel';
import { sql } from 'kysely';
import { parseDocument } from '../documents';
import { mapPage, readPage, type Page, type PageRequest } from '../paging';
import { allOf, type Reader } from '../reader';
import { cashBook, type CashBookRequest } from './cash-book';
import type { AccountItemKind, ItemDocument, ItemStatus, LedgerDocument, StatementLine } from './documents';
import type { accounts } from './projection';
import { closedBalances, YearQueries } from './years/queries';

/**
 * Conditions for items: the party, the book, whether an amount is open and who is entitled to it, whether the item is in
 * effect, and the last command that changed it. Absent conditions are not applied.
 */
export interface ItemFilter {
  readonly party?: string;
  /** Null for the association's own book. */
  readonly book?: string | null;
  readonly open?: boolean;
  readonly inFavourOf?: ItemDocument['inFavourOf'];
  readonly status?: ItemStatus;
  readonly changedBy?: CommandId;
  readonly kinds?: readonly AccountItemKind[];
  readonly actionId?: string;
  /** Only bills with a notice of payment that no officer has answered. */
  readonly isReportedPaid?: true;
  /** Only open items that were due before this time and are not disputed. */
  readonly overdueAt?: Instant;
  /** The period of their accounting dates. */
  readonly datedFrom?: Instant;
  readonly datedUntil?: Instant;
}

/**
 * The book and the period. Without a book it is the association's own; without a period it is everything until now. A
 * period includes its start and not its end.
 */
export interface InBook {
  readonly book?: string;
  /** The period in which entries were recorded. */
  readonly from?: Instant;
  readonly until?: Instant;
  /** The number of the last event that counts. */
  readonly upTo?: number;
  /** The period of their accounting dates. */
  readonly datedFrom?: Instant;
  readonly datedUntil?: Instant;
}

/** Which lines of an account a statement shows, and in which order. */
export interface StatementRequest extends InBook {
  /** Whether the statement begins with the latest line. Otherwise it begins with the earliest. */
  readonly latestFirst?: boolean;
  /** Whether lines and balances follow the accounting days. Lines of one day stay in the order of posting.
   A period of accounting dates implies it. */
  readonly byDate?: boolean;
}

/** The condition for entries within a period. */
function isWithin({ from, until, upTo, datedFrom, datedUntil }: InBook) {
  return allOf([
    from && sql`at >= ${from}`,
    until && sql`at < ${until}`,
    upTo !== undefined && sql`sequence <= ${upTo}`,
    datedFrom && sql`"datedAt" >= ${datedFrom}`,
    datedUntil && sql`"datedAt" < ${datedUntil}`,
  ]);
}

const itemField = (name: string) => sql`document ->> ${sql.lit(name)}`;

const isOverdue = (at: Instant) =>
  sql`("isOpen" = 1 AND ${itemField('dueAt')} < ${at} AND ${itemField('disputeId')} IS NULL)`;

/** The condition for items that pass a filter. */
function passes(filter: ItemFilter) {
  const { party, book, open, inFavourOf, status, changedBy, kinds, actionId, overdueAt, datedFrom, datedUntil } =
    filter;
  return allOf([
    party && sql`party = ${party}`,
    book !== undefined && sql`book IS ${book}`,
    open !== undefined && sql`"isOpen" = ${open ? 1 : 0}`,
    status && sql`status = ${status}`,
    changedBy && sql`"changedBy" = ${changedBy}`,
    inFavourOf && sql`${itemField('inFavourOf')} = ${inFavourOf}`,
    kinds && sql`${itemField('kind')} IN (${sql.join(kinds)})`,
    actionId && sql`${itemField('actionId')} = ${actionId}`,
    overdueAt && isOverdue(overdueAt),
    filter.isReportedPaid && sql`document ->> '$.paymentNotice.status' = 'OPEN'`,
    datedFrom && sql`${itemField('datedAt')} >= ${datedFrom}`,
    datedUntil && sql`${itemField('datedAt')} < ${datedUntil}`,
  ]);
}

/** What a party owes to the association's own book, in minor units. */
export interface Owed {
  readonly party: string;
  readonly open: number;
  readonly overdue: number;
}

/** Queries on accounts. A party is a member enterprise or a supplier, named by its id. */
export class AccountQueries {
  constructor(private readonly reader: Reader<typeof accounts>) {}

  /** The queries on the financial years of a book; without one, of the association's own. */
  yearsOfBook(book: string | null = null): YearQueries {
    return new YearQueries(this.reader, book);
  }

  closedBalances() {
    return closedBalances(this.reader);
  }

  /** Returns the lines in the order of posting or of their dates, each with the balance after it. */
  async statement(party: string, page: PageRequest, request: StatementRequest = {}): Promise<Page<StatementLine>> {
    const { book, datedFrom, datedUntil } = request;
    const backward = request.latestFirst ? !page.backward : page.backward === true;
    const isByDate = request.byDate === true || (datedFrom ?? datedUntil) !== undefined;
    const order = isByDate ? sql`day, sequence` : sql`sequence`;
    const entries = this.reader.from('entries', { book: book ?? null, account: `party:${party}` });
    const all = entries
      .select(['sequence', 'at', 'datedAt', 'belongsAt', 'day', 'kind', 'itemId', 'actionId', 'minor', 'currency'])
      .select(sql<number>`sum(minor) over (order by ${order})`.as('balance'));
    const lines = this.reader.fromResult(all.as('lines')).selectAll().where(isWithin(request));
    const sorted = { by: isByDate ? ['day'] : [], rows: entries.selectAll() };
    const found = await readPage(lines, { ...page, backward }, { by: 'sequence', sorted });
    return mapPage(found, ({ minor, balance, currency, sequence: since, day: _, ...line }) => ({
      ...line,
      amount: money(minor, currency),
      balance: money(balance, currency),
      since,
    }));
  }

  cashBook(page: PageRequest, request: CashBookRequest = {}) {
    return cashBook(this.reader, page, request);
  }

  /** The balance of every account or, with a start time, its change since then. All of them add up to zero. */
  async balances(period: InBook = {}): Promise<LedgerDocument[]> {
    const { balances } = await this.books(period);
    return balances;
  }

  /** The same, with the number of the last event that changed these accounts. */
  async books(period: InBook = {}) {
    const found = await this.entries(period)
      .select(['account', 'currency'])
      .select(({ fn }) => [fn.sum<number>('minor').as('minor'), fn.max<number>('sequence').as('last')])
      .groupBy(['account', 'currency'])
      .orderBy('account')
      .execute();
    const balances = found.map(({ account, minor, currency }) => ({ account, balance: money(minor, currency) }));
    return { balances, sequence: Math.max(0, ...found.map(({ last }) => last)) };
  }

  private entries({ book, ...period }: InBook) {
    return this.reader.from('entries', { book: book ?? null }).where(isWithin(period));
  }

  /** The items that are open by the entries with an accounting date before `datedUntil`, the earliest due first. */
  async openItemsByDate(datedUntil: Instant, maxItems: number, book?: string) {
    const openAmounts = this.reader
      .from('openChanges', { book: book ?? null })
      .where('datedAt', '<', datedUntil)
      .groupBy('item')
      .select(({ fn }) => ['item', fn.sum<number>('minor').as('open')]);
    const found = await this.reader
      .fromResult(openAmounts.as('stood'))
      .innerJoin('items', (join) => join.on('items.key', '=', sql`${this.reader.key('')} || stood.item`))
      .where('stood.open', '>', 0)
      .select(['items.document', 'stood.open'])
      .orderBy(sql`items.document ->> 'dueAt'`)
      .limit(maxItems)
      .execute();
    return found.map(({ open, ...row }): ItemDocument => {
      const item = parseDocument<ItemDocument>(row);
      return { ...item, open: money(open, item.open.currency) };
    });
  }

  /** The items that were open at a time, in the order of their due dates. */
  async openItems(asOf: Instant, maxItems: number, book?: string): Promise<ItemDocument[]> {
    // With max(), SQLite takes the other columns from the row that has the maximum.
    const latestStandings = this.reader
      .from('standings', { book: book ?? null })
      .where('at', '<=', asOf)
      .groupBy('item')
      .select(['item', 'open', 'dueAt', sql`max(rowid)`.as('last')]);
    const found = await this.reader
      .fromResult(latestStandings.as('stood'))
      .innerJoin('items', (join) => join.on('items.key', '=', sql`${this.reader.key('')} || stood.item`))
      .where('stood.open', '>', 0)
      .select(['items.document', 'stood.open', 'stood.dueAt'])
      .orderBy('stood.dueAt')
      .limit(maxItems)
      .execute();
    return found.map(({ open, dueAt, ...row }) => {
      const item = parseDocument<ItemDocument>(row);
      return { ...item, open: money(open, item.open.currency), dueAt };
    });
  }

  /** Returns items in the order in which they arose. */
  async items(page: PageRequest, only: ItemFilter = {}): Promise<Page<ItemDocument>> {
    const found = await readPage(this.itemsWhere(only).select('document'), page, { by: 'since' });
    return mapPage(found, parseDocument<ItemDocument>);
  }

  /** The parties that owe something, or only this one. */
  owed(now: Instant, party?: string): Promise<Owed[]> {
    const open = itemField('$.open.minor');
    return this.itemsWhere({ book: null, open: true, inFavourOf: 'ASSOCIATION', ...(party && { party }) })
      .select([sql<string>`party`.as('party'), sql<number>`sum(${open})`.as('open')])
      .select(sql<number>`sum(iif(${isOverdue(now)}, ${open}, 0))`.as('overdue'))
      .groupBy('party')
      .execute();
  }

  /** Who has an item in each of these joint actions, and whether they were charged in it. */
  partiesOfActions(actionIds: readonly string[]) {
    return this.itemsWhere({ status: 'POSTED' })
      .where(itemField('actionId'), 'in', sql`(SELECT value FROM json_each(${JSON.stringify(actionIds)}))`)
      .select([sql<string>`party`.as('party'), sql<string>`${itemField('actionId')}`.as('actionId')])
      .select(sql<number>`max(${itemField('kind')} = 'CHARGE')`.as('isCharged'))
      .groupBy(['party', itemField('actionId')])
      .execute();
  }

  private itemsWhere(only: ItemFilter) {
    return this.reader.from('items').where(passes(only));
  }

  /** Payments in a book that were made since then and not rejected. */
  async payments(since: Instant, book?: string): Promise<ItemDocument[]> {
    const found = await this.reader
      .from('items', { book: book ?? null })
      .select('document')
      .where('status', 'in', ['ENTERED', 'POSTED'])
      .where(sql<string>`document ->> 'paidAt'`, '>=', since)
      .execute();
    return found.map(parseDocument<ItemDocument>);
  }

  /** All that parties owe or owed to a book, such as bills to members. */
  async bills(book?: string): Promise<{ id: string; partyId: string }[]> {
    return this.reader
      .from('items', { book: book ?? null })
      .select([sql<string>`document ->> 'id'`.as('id'), sql<string>`party`.as('partyId')])
      .where(sql<string>`document ->> 'inFavourOf'`, '=', 'ASSOCIATION')
      .execute();
  }

  /** Returns the items with these ids, without those that do not exist. */
  itemsById(ids: readonly string[]): Promise<ItemDocument[]> {
    return this.reader.byIds('items', ids);
  }
}
