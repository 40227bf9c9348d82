import { associationBook, feeLines, localTime, type Balances } from '@jointly/domain';
import { groupBy, ifSet, instant, money, type Instant, type Money } from '@jointly/kernel';
import { sql } from 'kysely';
import { orderBy, sortBy, sum, sumBy } from 'es-toolkit';
import { mapPage, readPage, type Page, type PageRequest } from '../../paging';
import type { AccountItemKind, ItemDocument } from '../documents';
import type { EntryRow } from '../rows';
import type { accounts } from '../projection';
import type { Reader, Select } from '../../reader';
import {
  amountDueBefore,
  deadline,
  isEntryWithin,
  isWithin,
  itemField,
  openAmountsAt,
  ownDate,
  type InBook,
} from '../conditions';
import { readOpenItems, type OpenItemOptions } from '../open-in-past';
import { sumAccounts, type AccountSum, type Counted } from '../sums';
import { noYears } from './closings';
import type { BookYears } from './documents';
import type { Cut, YearCuts } from './cuts';
import { sumMediated } from './mediated';
import type { UnfinishedWork } from './shapes';

/**
 * One double entry. `since` is the number of the event that posted it, `at` the time of recording, and `datedAt` its
 * date in the books. If its own date lay in a closed year, it was moved to an open day, and `belongsAt` keeps that date.
 */
export interface Posting extends Pick<EntryRow, 'itemId' | 'at' | 'datedAt' | 'belongsAt'> {
  readonly since: number;
  readonly correctsDay: boolean;
  readonly lines: readonly { readonly account: string; readonly amount: Money }[];
}

type Entries = Select<typeof accounts, 'entries'>;

const toBalances = (sums: readonly AccountSum[]): Balances =>
  new Map(sums.filter(({ minor }) => minor !== 0).map(({ account, minor }) => [account, minor]));

const withFees = (sums: readonly AccountSum[]): Balances =>
  new Map([...toBalances(sums), ...feeLines(sumBy(sums, ({ fee }) => fee))]);

/**
 * Turns a cut into the filter that selects its entries. In a filter, `ownUntil` limits the own date, `datedUntil` the
 * date in the books, `until` the time of recording, and `upTo` the event's number.
 */
const toEntryFilter = ({ until, sequence, recordedUntil }: Cut): Counted => ({
  ownUntil: until,
  ...(recordedUntil && { until: recordedUntil }),
  ...(sequence !== null && { upTo: sequence - 1 }),
});

async function countPostings(entries: Entries): Promise<number> {
  // The plus sign keeps SQLite from choosing an index by `sequence`.
  const { n } = await entries.select(sql<number>`count(distinct +sequence)`.as('n')).executeTakeFirstOrThrow();
  return n;
}

/** Returns a text that sorts after the instant and before every later one, since all instants have one length. */
const momentAfter = (at: Instant) => `${at} ` as Instant;

type Line = [account: string, minor: number];

/** The lines of a posting, with those that show a joint action's fee as income. Debits come first. */
function withFeeLines(lines: readonly Line[]): Line[] {
  const isOfAction = lines.some(([account]) => account.startsWith('action:'));
  const reserveLine = lines.find(([account]) => account === 'reserve');
  const [, toReserve = 0] = reserveLine ?? [];
  const allLines = isOfAction ? [...lines, ...feeLines(toReserve)] : lines;
  const signOfAmount = ([, minor]: Line) => Math.sign(minor);
  return orderBy(allLines, [signOfAmount], ['desc']);
}

/** Adds up what each party owes to the book. The keys are the parties' accounts. */
function sumDebts(openItems: readonly ItemDocument[]): Balances {
  const owedToBook = openItems.filter(({ inFavourOf }) => inFavourOf === 'ASSOCIATION');
  const byParty = groupBy(owedToBook, ({ partyId }) => `party:${partyId}`);
  return new Map([...byParty].map(([account, debts]) => [account, sumBy(debts, ({ open }) => open.minor)]));
}

/**
 * Queries for the annual statements and the journal of one book, which is the accounts of the association or of a
 * consortium. A `Cut` selects the postings up to the start or the end of a year.
 */
export class YearQueries {
  /** @param book null for the association's own */
  constructor(
    private readonly reader: Reader<typeof accounts>,
    private readonly book: string | null,
  ) {}

  async years(): Promise<BookYears> {
    return (await this.reader.get('years', this.book ?? associationBook)) ?? noYears;
  }

  /** The earliest accounting date; null while the book is empty. */
  async firstDate(): Promise<Instant | null> {
    const first = this.entries().select('datedAt').orderBy('day').orderBy('datedAt').limit(1);
    return (await first.executeTakeFirst())?.datedAt ?? null;
  }

  /** Returns the balance of each account at a cut, exactly as it was posted. */
  async posted(cut: Cut): Promise<Balances> {
    return toBalances(await this.sums(toEntryFilter(cut)));
  }

  /** Returns the cash in the books at the end of the day of a count. With `sequence`, later events don't count. */
  async cashAtCount({ countedAt, sequence }: { countedAt: Instant; sequence?: number }, timeZone: string) {
    const nextDay = localTime(countedAt, timeZone).add({ days: 1 }).startOfDay();
    const posted = await this.posted({ until: instant(nextDay.epochMilliseconds), sequence: sequence ?? null });
    return posted.get('cash') ?? 0;
  }

  /** Returns the balance of each account at a cut, with the fees of joint actions shown as income. */
  async balances(cut: Cut): Promise<Balances> {
    return withFees(await this.sums(toEntryFilter(cut)));
  }

  /** Like `balances`, but by accounting dates. A posting for a closed year counts on the first day that was open. */
  async balancesCounting(datedUntil: Instant): Promise<Balances> {
    return withFees(await this.sums({ datedUntil }));
  }

  /**
   * Returns what each party owes at a cut, without deducting the party's credit. The result is empty for a closing
   * whose statement shows only the difference of debts and credit.
   */
  async debtsApart(cut: Cut): Promise<Balances> {
    const { closings } = await this.years();
    const showsOnlyDifference = closings.some(({ sequence, isGross }) => sequence === cut.sequence && !isGross);
    if (showsOnlyDifference) return new Map();
    return sumDebts(await this.openWhere(toEntryFilter(cut)));
  }

  /** Returns what all parties owe together at the end of a period. The period must have no start. */
  async totalDebts(period: InBook): Promise<number> {
    return sum([...sumDebts(await this.openWhere(period)).values()]);
  }

  /** Returns the items that are open if only entries dated before `datedUntil` count, the earliest due first. */
  openBefore(datedUntil: Instant, maxItems: number): Promise<ItemDocument[]> {
    return this.openWhere({ datedUntil }, { maxItems });
  }

  /** The items that were open at a time, with their due dates of that time. */
  openAt(asOf: Instant, maxItems: number): Promise<ItemDocument[]> {
    return this.openWhere({ until: momentAfter(asOf) }, { maxItems, hasPastDueDates: true });
  }

  /** Adds up the open items, grouped by the side that is owed the money and by whether they predate `laterFrom`. */
  sumOpenItems(laterFrom: Instant) {
    return this.reader
      .from('items', { book: this.book, isOpen: 1 })
      .select([
        itemField<string>('inFavourOf').as('side'),
        sql<number>`${itemField('datedAt')} >= ${laterFrom}`.as('isLater'),
      ])
      .select(sql<number>`sum(${itemField('$.open.minor')})`.as('minor'))
      .groupBy(sql`1, 2`)
      .execute();
  }

  /** The joint actions that have postings in the book, or postings of this kind. */
  async actionIds(kind?: AccountItemKind): Promise<string[]> {
    const entries = this.reader.from('entries', { book: this.book, kind });
    return (await entries.select('actionId').distinct().execute()).flatMap(({ actionId }) => actionId ?? []);
  }

  /** The part of a year's losses that mediators took off bills, in minor units. */
  async mediated({ opening, closing }: YearCuts): Promise<number> {
    const untilYearEnd = await sumMediated(this.reader, this.book, closing);
    const untilYearStart = await sumMediated(this.reader, this.book, opening);
    return untilYearEnd - untilYearStart;
  }

  /** Counts the postings that were moved into this year because their own year was closed already. */
  async countLate({ opening, closing }: YearCuts): Promise<number> {
    if (opening.sequence === null) return 0;
    const recordedAfterPreviousClosing = this.entries(closing.sequence).where('sequence', '>', opening.sequence);
    return countPostings(recordedAfterPreviousClosing.where(ownDate, '<', opening.until));
  }

  /** Returns a page of a period's postings, in the order of their recording. `byDay` sorts them by day first. */
  async journal(from: Instant | null, until: Instant | null, page: PageRequest, byDay = false): Promise<Page<Posting>> {
    const entries = byDay ? this.fromDayOfPage(from, until, page) : this.fromFirstOfPage(from, until, page);
    const postings = entries
      .where(isWithin(ifSet({ datedFrom: from, datedUntil: until })))
      .select(['sequence as since', 'itemId', 'at', 'datedAt', 'belongsAt', 'currency', 'correctsDay'])
      .select(sql<string>`json_group_array(json_array(account, minor))`.as('lines'))
      .groupBy(byDay ? ['day', 'sequence'] : ['sequence']);
    // A cursor is only an event's number. To sort by day and then by number, the cursor's day is looked up in `rows`.
    const sorted = { by: ['day'], rows: this.entries().selectAll() };
    const rows = await readPage(postings, page, { by: 'sequence', ...(byDay && { sorted }) });
    return mapPage(rows, ({ since, itemId, at, datedAt, belongsAt, lines, currency, correctsDay }) => ({
      since,
      itemId,
      at,
      datedAt,
      belongsAt,
      correctsDay: correctsDay === 1,
      lines: withFeeLines(JSON.parse(lines) as Line[]).map(([account, minor]) => ({
        account,
        amount: money(minor, currency),
      })),
    }));
  }

  /** Counts the postings on all pages of `journal`. */
  journalLength(from: Instant | null, until: Instant | null): Promise<number> {
    return countPostings(this.datedBetween(from, until));
  }

  /** What is unfinished on accounts at the end of a year, with the number and the sum of the items. */
  async unfinishedItems(endsAt: Instant) {
    const openAmounts = openAmountsAt(endsAt);
    const kind = sql<UnfinishedWork['kind'] | null>`CASE
      WHEN status = 'ENTERED' THEN 'UNCONFIRMED_ENTRIES'
      WHEN ${itemField('disputeId')} IS NOT NULL THEN 'DISPUTED_ITEMS'
      WHEN party = ${this.book ?? associationBook} AND ${itemField('categoryAccount')} IS NULL THEN 'UNNAMED_ITEMS'
      WHEN ${itemField('inFavourOf')} = 'ASSOCIATION' AND ${deadline(openAmounts)} < ${endsAt} THEN 'OVERDUE_DEBTS' END`;
    const minor = sql<number>`sum(CASE ${kind}
      WHEN 'UNCONFIRMED_ENTRIES' THEN ${itemField('$.amount.minor')}
      WHEN 'OVERDUE_DEBTS' THEN ${amountDueBefore(endsAt, openAmounts)} ELSE ${itemField('$.open.minor')} END)`;
    const rows = await this.reader
      .from('items', { book: this.book })
      .where(sql<boolean>`(status = 'ENTERED' OR "isOpen" = 1) AND ${itemField('datedAt')} < ${endsAt}`)
      .select([kind.as('kind'), sql<number>`count(*)`.as('count'), minor.as('minor')])
      .groupBy(sql`1`)
      .execute();
    return rows.flatMap(({ kind, ...sums }) => (kind ? [{ kind, ...sums }] : []));
  }

  private sums(filter: Counted): Promise<AccountSum[]> {
    return sumAccounts(this.reader, this.inThisBook(filter));
  }

  private openWhere(filter: Counted, options?: OpenItemOptions): Promise<ItemDocument[]> {
    return readOpenItems(this.reader, this.inThisBook(filter), options);
  }

  private inThisBook(filter: Counted): Counted {
    return { ...filter, ...ifSet({ book: this.book }) };
  }

  /** Selects the entries to search for a page. The first page skips all entries before the period's first posting. */
  private fromFirstOfPage(from: Instant | null, until: Instant | null, { after }: PageRequest): Entries {
    const firstSequence = this.datedBetween(from, until).select(sql<number>`min(+sequence)`.as('first'));
    const isFirstPage = after === undefined;
    return this.entries().where('sequence', '>=', from && isFirstPage ? firstSequence : 0);
  }

  /** Selects the entries to search for a page by days. A cursor replaces one edge of the period, for a short search. */
  private fromDayOfPage(from: Instant | null, until: Instant | null, { after, backward }: PageRequest): Entries {
    if (after === undefined) return this.datedBetween(from, until);
    const noLimit = null;
    return backward ? this.datedBetween(from, noLimit) : this.datedBetween(noLimit, until);
  }

  private datedBetween(datedFrom: Instant | null, datedUntil: Instant | null): Entries {
    return this.entries().where(isEntryWithin(ifSet({ datedFrom, datedUntil })));
  }

  private entries(beforeSequence: number | null = null) {
    const entries = this.reader.from('entries', { book: this.book });
    return beforeSequence === null ? entries : entries.where('sequence', '<', beforeSequence);
  }
}

/** Reads the balances of every closing in every book, in the order of the log, so that an audit can check them. */
export async function readClosedBalances(reader: Reader<typeof accounts>) {
  const allClosings = (await reader.find('years')).flatMap(({ book, closings }) =>
    closings.map((closing) => ({ book, ...closing })),
  );
  return Promise.all(
    sortBy(allClosings, ['sequence']).map(async ({ book, endsAt, sequence }) => {
      const balances = await new YearQueries(reader, book).posted({ until: endsAt, sequence });
      return { sequence, closed: { book: book ?? associationBook, endsAt, balances: Object.fromEntries(balances) } };
    }),
  );
}
