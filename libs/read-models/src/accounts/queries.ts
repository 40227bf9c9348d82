// The association and each consortium have a book of accounts. The book null is the association's own. An item is a
// debt, a payment, a write-off or a transfer. It is ENTERED by one person, and counts once it is POSTED. Its `since` is
// the number of the first event about it, and its `moved` says how much money it moves in each money account.
import { uniq } from 'es-toolkit';
import { findJudgingTime } from '@jointly/domain';
import { ifSet, money, sumMinor, type Instant } from '@jointly/kernel';
import { wholeAssociation } from '@jointly/projections';
import { sql } from 'kysely';
import { parseDocument } from '../documents';
import { mapPage, readPage, type Page, type PageRequest } from '../paging';
import { jsonList, type Reader, type Select } from '../reader';
import { readCashBook, type CashBookRequest } from './cash-book';
import { sumCashBook } from './cash-totals';
import type { AccountItemKind, ItemDocument, LedgerDocument, StatementLine } from './documents';
import { allTime } from './month-totals';
import type { MovingItem } from './movements';
import { readMisdirected, type MisdirectedFinder } from './outflows/member-payments';
import { mostOutflows, readOutflows, type ReviewPeriod } from './outflows/queries';
import { dueClockAt, type DueClock } from './overdue';
import type { accounts } from './projection';
import { readClosedBalances, YearQueries } from './years/queries';
import {
  amountDueBefore,
  isOverdue,
  isWithin,
  itemField,
  matchesFilter,
  type InBook,
  type ItemFilter,
} from './conditions';
import { sumAccounts } from './sums';
import { readStatement, type StatementRequest } from './party-statement';

/** What a party owes to the association's own book, in minor units. */
export interface Owed {
  readonly party: string;
  readonly open: number;
  readonly overdue: number;
  readonly disputed: number;
}

/** A new entry that is compared with earlier ones, for example to find out whether it was entered twice. */
interface ComparedEntry extends Pick<MovingItem, 'partyId' | 'bookId'> {
  /** Above zero if the money comes in, now or when it is paid. */
  readonly minor: number;
  /** The number of the event that entered it, if it waits for approval. Absent if it is not entered yet. */
  readonly since?: number;
}

/** The `moved` of an item that moves no money, as JSON. */
const nothingMoved = '{}';

const maxComparedItems = 500;

const bySince = sql`ORDER BY since`;

/** The condition for items that were entered before this entry, and still wait for approval. */
const waitsBefore = ({ since = Infinity }: ComparedEntry) => sql<boolean>`(status = 'ENTERED' AND since < ${since})`;

async function readMovingItems(items: Select<typeof accounts, 'items'>): Promise<MovingItem[]> {
  return (await items.select('document').execute()).map(parseDocument<MovingItem>);
}

/** Queries on accounts. A party is a member enterprise or a supplier, named by its id. */
export class AccountQueries {
  constructor(private readonly reader: Reader<typeof accounts>) {}

  /** The queries on the financial years of a book; without one, of the association's own. */
  yearsOfBook(book: string | null = null): YearQueries {
    return new YearQueries(this.reader, book);
  }

  /** No bill becomes overdue while the association is closed. */
  async dueClock(now: Instant): Promise<DueClock> {
    const { timeZone = 'UTC', time } = (await this.reader.get('timeZones', wholeAssociation)) ?? {};
    return dueClockAt(findJudgingTime(now, time ?? {}), timeZone);
  }

  yearsOfAllBooks() {
    return this.reader.find('years');
  }

  closedBalances() {
    return readClosedBalances(this.reader);
  }

  statement(party: string, page: PageRequest, request: StatementRequest = {}): Promise<Page<StatementLine>> {
    return readStatement(this.reader, party, page, request);
  }

  cashBook(page: PageRequest, request: CashBookRequest = {}) {
    return readCashBook(this.reader, page, request);
  }

  cashBookTotals(request: CashBookRequest, transfersApart = false) {
    return sumCashBook(this.reader, request, transfersApart);
  }

  /** The postings of a period by which money left any book, or a claim was given up. */
  outflows(period: ReviewPeriod, limit = mostOutflows) {
    const question = ['outflows', period.periodStartsAt, period.periodEndsAt, period.lateSequences, limit];
    return this.reader.cached(question, () => readOutflows(this.reader, period, limit));
  }

  /** The members' payments of a period that `find` picks. The answer is kept until the accounts change. */
  misdirectedPayments(period: ReviewPeriod, find: MisdirectedFinder, limit = mostOutflows) {
    const question = ['misdirected', period.periodStartsAt, period.periodEndsAt, limit];
    return this.reader.cached(question, () => readMisdirected(this.reader, period, find, limit));
  }

  /** The balance of every account or, with a start time, its change since then. All of them add up to zero. */
  async balances(period: InBook = {}): Promise<LedgerDocument[]> {
    const sums = await sumAccounts(this.reader, period);
    return sums.map(({ account, minor, currency }) => ({ account, balance: money(minor, currency) }));
  }

  /** The balances of the association's own book, with the number of the last event that changed them. */
  async books(period: Pick<InBook, 'upTo'> = {}) {
    const { sequence } = await this.reader
      .from('entries', { book: null })
      .where(isWithin(period))
      .select(sql<number>`coalesce(max(sequence), 0)`.as('sequence'))
      .executeTakeFirstOrThrow();
    return { balances: await this.balances({ upTo: sequence }), sequence };
  }

  /** Returns items in the order in which they arose. */
  async items(page: PageRequest, filter: ItemFilter = {}): Promise<Page<ItemDocument>> {
    const rows = await readPage(this.itemsWhere(filter).select('document'), page, { by: 'since' });
    return mapPage(rows, parseDocument<ItemDocument>);
  }

  /** A party's items in all books, in the order in which they arose: the open ones, or those of one kind. */
  itemsOfParty(party: string, filter: { isOpen: 1 } | { kind: AccountItemKind }): Promise<ItemDocument[]> {
    return this.reader.find('items', { party, ...filter }, bySince);
  }

  /**
   * Returns a page of items by their accounting dates, and the number of all that pass the filter.
   * @param after the date and `since` of the item after which the page begins
   */
  async itemsByDate({ first, backward }: PageRequest, filter: ItemFilter, after?: readonly unknown[]) {
    const matchingItems = this.itemsWhere(filter);
    const itemsAfterCursor = after
      ? matchingItems.where(sql`("datedAt", since)`, backward ? '<' : '>', sql`(${sql.join(after)})`)
      : matchingItems;
    const inOrder = itemsAfterCursor.select('document').orderBy('datedAt', backward ? 'desc' : 'asc');
    const { entries } = await readPage(inOrder, { first, ...ifSet({ backward }) }, { by: 'since' });
    const { total } = await matchingItems.select(sql<number>`count(*)`.as('total')).executeTakeFirstOrThrow();
    return { items: entries.map(parseDocument<ItemDocument>), total };
  }

  /** The parties that owe something, or only this one. */
  async owed(now: Instant, party?: string): Promise<Owed[]> {
    const clock = await this.dueClock(now);
    const open = itemField('$.open.minor');
    return this.itemsWhere({ book: null, open: true, inFavourOf: 'ASSOCIATION', party })
      .select([sql<string>`party`.as('party'), sql<number>`sum(${open})`.as('open')])
      .select(sql<number>`sum(iif(${isOverdue(clock)}, ${amountDueBefore(clock.overdueBefore)}, 0))`.as('overdue'))
      .select(sql<number>`sum(iif(${itemField('disputeId')} IS NULL, 0, ${open}))`.as('disputed'))
      .groupBy('party')
      .execute();
  }

  /** By how much a party's account is in its favour, in minor units. */
  async credit(party: string, book: string | null = null): Promise<number> {
    const total = this.reader.from('monthTotals', { book, account: `party:${party}`, month: allTime });
    const balance = await total.select(sql<number>`coalesce(sum(minor), 0)`.as('minor')).executeTakeFirstOrThrow();
    return Math.max(0, -balance.minor);
  }

  /** The debts of a party, in all books, that are overdue or of which something was written off. */
  async unpaidBills(party: string, now: Instant): Promise<ItemDocument[]> {
    const clock = await this.dueClock(now);
    const rows = await this.itemsWhere({ party, inFavourOf: 'ASSOCIATION' })
      .where(sql<boolean>`(${isOverdue(clock)} OR ${itemField('$.writtenOff.minor')} > 0)`)
      .select('document')
      .execute();
    return rows.map(parseDocument<ItemDocument>);
  }

  /** The non-members that have an item in each of these joint actions, and whether they were charged in that action. */
  partiesOfActions(actionIds: readonly string[]) {
    return this.itemsWhere({ status: 'POSTED' })
      .where(sql<boolean>`party NOT GLOB 'enterprise_*'`)
      .where(itemField('actionId'), 'in', jsonList(actionIds))
      .select([sql<string>`party`.as('party'), itemField<string>('actionId').as('actionId')])
      .select(sql<number>`max(${itemField('kind')} = 'CHARGE')`.as('isCharged'))
      .groupBy(['party', itemField('actionId')])
      .execute();
  }

  /** The items that move money in a book, by default without rejected ones: opening balances, and items from `datedFrom` on. */
  movements(datedFrom: Instant, book?: string, status = ['ENTERED', 'POSTED']): Promise<MovingItem[]> {
    const items = this.reader
      .from('items', { book: book ?? null, status })
      .where(itemField('moved'), '!=', nothingMoved)
      .where(sql<boolean>`(${itemField('datedAt')} >= ${datedFrom} OR ${itemField('kind')} = 'OPENING')`)
      .orderBy('since');
    return readMovingItems(items);
  }

  /** The latest payments, income and expenses that have the same party, amount and direction as this entry. */
  paymentsLike(entry: ComparedEntry): Promise<MovingItem[]> {
    const { minor } = entry;
    // A payment is in favour of the side that paid.
    const payingSide = minor > 0 ? 'PARTY' : 'ASSOCIATION';
    const items = this.itemsWhere({ party: entry.partyId, inFavourOf: payingSide })
      .where('minor', '=', Math.abs(minor))
      .where(sql<boolean>`(${itemField('paidAt')} IS NOT NULL OR ${itemField('fromAccount')} IS NOT NULL)`)
      .where(sql<boolean>`(status = 'POSTED' OR ${waitsBefore(entry)})`)
      .where('book', 'is', entry.bookId)
      .orderBy('since', 'desc')
      .limit(maxComparedItems);
    return readMovingItems(items);
  }

  /** The book's own unpaid bills and claims in a category that have the same amount and direction as this entry. */
  billsLike(entry: ComparedEntry, category: string): Promise<MovingItem[]> {
    // A bill is in favour of the side that will be paid.
    const receivingSide = entry.minor < 0 ? 'PARTY' : 'ASSOCIATION';
    const items = this.itemsWhere({ book: entry.bookId, inFavourOf: receivingSide })
      .where('minor', '=', Math.abs(entry.minor))
      .where(itemField('categoryAccount'), '=', category)
      .where(sql<boolean>`${itemField('moved')} = '{}' AND ("isOpen" = 1 OR ${waitsBefore(entry)})`)
      .limit(maxComparedItems);
    return readMovingItems(items);
  }

  /** The balance that a money account would have if all items that were entered before this entry were approved. */
  async heldBefore(entry: ComparedEntry, account: string): Promise<number> {
    const book = entry.bookId;
    const postedTotalQuery = this.reader
      .from('monthTotals', { book, account, month: allTime })
      .select(sql<number>`total(minor)`.as('minor'));
    const waitingTotalQuery = this.itemsWhere({ book })
      .where(waitsBefore(entry))
      .select(sql<number>`total(${itemField(`$.moved.${account}`)})`.as('minor'));
    return sumMinor([...(await postedTotalQuery.execute()), ...(await waitingTotalQuery.execute())]);
  }

  /** The open or settled debts to a book that have these payment references, in the order in which they arose. */
  billsReferredTo(references: readonly string[], book?: string) {
    return this.itemsWhere({ book: book ?? null })
      .where('paymentReference', 'in', jsonList(references))
      .select([itemField<string>('id').as('id'), sql<string>`party`.as('partyId')])
      .select(sql<string>`"paymentReference"`.as('paymentReference'))
      // The plus sign keeps SQLite from choosing the index of `since`.
      .orderBy(sql`+since`)
      .execute();
  }

  /** Returns the items with these ids, without those that do not exist. */
  itemsById(ids: readonly string[]): Promise<ItemDocument[]> {
    return this.reader.byIds('items', ids);
  }

  /** Returns all bills of the debts that these items belong to, including those that were taken back. */
  async billsOfDebts(ids: readonly string[]): Promise<ItemDocument[]> {
    const items = await this.itemsById(ids);
    return this.itemsById(uniq(items.flatMap(({ id, debtBillIds = [id] }) => debtBillIds)));
  }

  private itemsWhere(filter: ItemFilter) {
    return this.reader.from('items').where(matchesFilter(filter));
  }
}
