import { associationBook, localTime, type Balances } from '@jointly/domain';
import { groupBy, ifSet, instant, money, type Instant, type Money } from '@jointly/kernel';
import { sql } from 'kysely';
import { orderBy, sortBy, sum, sumBy } from 'es-toolkit';
import { mapPage, readPage, type Page, type PageRequest } from '../../paging';
import type { AccountItemKind, ItemDocument, EntryRow } from '../documents';
import type { accounts } from '../projection';
import type { Reader, Select } from '../../reader';
import { isEntryWithin, isWithin, itemField, ownDate, type InBook } from '../conditions';
import { readOpenItems, type OpenItemOptions } from '../open-in-past';
import { sumAccounts, type AccountSum, type Counted } from '../sums';
import { noYears } from './closings';
import type { BookYears } from './documents';
import type { Cut, YearCuts } from './cuts';
import { sumMediated } from './mediated';
import type { UnfinishedWork } from './shapes';
import { feeLines } from './statement';

/** One double entry. `since` is the number of the event that posted it. */
export interface Posting extends Pick<EntryRow, 'itemId' | 'at' | 'datedAt' | 'belongsAt'> {
  readonly since: number;
  readonly lines: readonly { readonly account: string; readonly amount: Money }[];
}

type Entries = Select<typeof accounts, 'entries'>;

const toBalances = (sums: readonly AccountSum[]): Balances =>
  new Map(sums.filter(({ minor }) => minor !== 0).map(({ account, minor }) => [account, minor]));

const withFees = (sums: readonly AccountSum[]): Balances =>
  new Map([...toBalances(sums), ...feeLines(sumBy(sums, ({ fee }) => fee))]);

const toCounted = ({ until, sequence }: Cut): Counted => ({
  ownUntil: until,
  ...(sequence !== null && { upTo: sequence - 1 }),
});

async function countPostings(entries: Entries): Promise<number> {
  // The plus sign keeps SQLite from choosing an index by `sequence`.
  const { n } = await entries.select(sql<number>`count(distinct +sequence)`.as('n')).executeTakeFirstOrThrow();
  return n;
}

/** The texts of instants all have one length, so this sorts right after the instant, even after the last one. */
const momentAfter = (at: Instant) => `${at} ` as Instant;

type Line = [account: string, minor: number];

/** The lines of a posting, with those that show a joint action's fee as income. Debits come first. */
function withFeeLines(lines: readonly Line[]): Line[] {
  const isOfAction = lines.some(([account]) => account.startsWith('action:'));
  const [, toReserve = 0] = lines.find(([account]) => account === 'reserve') ?? [];
  const allLines = isOfAction ? [...lines, ...feeLines(toReserve)] : lines;
  return orderBy(allLines, [([, minor]) => Math.sign(minor)], ['desc']);
}

function sumDebts(open: readonly ItemDocument[]): Balances {
  const byParty = groupBy(
    open.filter(({ inFavourOf }) => inFavourOf === 'ASSOCIATION'),
    ({ partyId }) => `party:${partyId}`,
  );
  return new Map([...byParty].map(([account, debts]) => [account, sumBy(debts, ({ open }) => open.minor)]));
}

/** Queries on the financial years of one book. A `Cut` selects the postings up to the start or the end of a year. */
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

  /** The sums of the postings. */
  async posted(cut: Cut): Promise<Balances> {
    return toBalances(await this.sums(toCounted(cut)));
  }

  /** The cash in the books at the end of the day of a count. The books of a closed year are those at its closing. */
  async cashAtCount({ countedAt, sequence }: { countedAt: Instant; sequence?: number }, timeZone: string) {
    const nextDay = localTime(countedAt, timeZone).add({ days: 1 }).startOfDay();
    const posted = await this.posted({ until: instant(nextDay.epochMilliseconds), sequence: sequence ?? null });
    return posted.get('cash') ?? 0;
  }

  /** The sums of the postings, with the fees of joint actions as income. */
  async balances(cut: Cut): Promise<Balances> {
    return withFees(await this.sums(toCounted(cut)));
  }

  /** Like `balances`, for all that counts before a moment. Late postings count on their first open day. */
  async balancesCounting(datedUntil: Instant): Promise<Balances> {
    return withFees(await this.sums({ datedUntil }));
  }

  /**
   * What each party owes at a cut, without deducting its credit. Nothing for a closing whose statement set them off.
   */
  async debtsApart(cut: Cut): Promise<Balances> {
    const { closings } = await this.years();
    if (closings.some(({ sequence, isGross }) => sequence === cut.sequence && !isGross)) return new Map();
    return sumDebts(await this.openWhere(toCounted(cut)));
  }

  /** What all parties owe by the entries of a period that has no start. */
  async totalDebts(period: InBook): Promise<number> {
    return sum([...sumDebts(await this.openWhere(period)).values()]);
  }

  /** The items that are open by the entries with an earlier accounting date, the earliest due first. */
  openBefore(datedUntil: Instant, maxItems: number): Promise<ItemDocument[]> {
    return this.openWhere({ datedUntil }, { maxItems });
  }

  /** The items that were open at a time, with their due dates of that time. */
  openAt(asOf: Instant, maxItems: number): Promise<ItemDocument[]> {
    return this.openWhere({ until: momentAfter(asOf) }, { maxItems, hasPastDueDates: true });
  }

  /** The sums of what is open now, by the side that is entitled, and by whether it counts from `laterFrom` on. */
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
    return (await sumMediated(this.reader, this.book, closing)) - (await sumMediated(this.reader, this.book, opening));
  }

  /** The number of postings in a year that belong to an earlier one, which was closed before them. */
  async countLate({ opening, closing }: YearCuts): Promise<number> {
    if (opening.sequence === null) return 0;
    return countPostings(
      this.entries(closing.sequence).where('sequence', '>', opening.sequence).where(ownDate, '<', opening.until),
    );
  }

  /** The postings that count within a period, in the order in which they were recorded, or by their days first. */
  async journal(from: Instant | null, until: Instant | null, page: PageRequest, byDay = false): Promise<Page<Posting>> {
    const entries = byDay ? this.fromDayOfPage(from, until, page) : this.fromFirstOfPage(from, until, page);
    const postings = entries
      .where(isWithin(ifSet({ datedFrom: from, datedUntil: until })))
      .select(['sequence as since', 'itemId', 'at', 'datedAt', 'belongsAt', 'currency'])
      .select(sql<string>`json_group_array(json_array(account, minor))`.as('lines'))
      .groupBy(byDay ? ['day', 'sequence'] : ['sequence']);
    const sorted = { by: ['day'], rows: this.entries().selectAll() };
    const rows = await readPage(postings, page, { by: 'sequence', ...(byDay && { sorted }) });
    return mapPage(rows, ({ lines, currency, ...posting }) => ({
      ...posting,
      lines: withFeeLines(JSON.parse(lines) as Line[]).map(([account, minor]) => ({
        account,
        amount: money(minor, currency),
      })),
    }));
  }

  /** The number of those postings on all pages. */
  journalLength(from: Instant | null, until: Instant | null): Promise<number> {
    return countPostings(this.datedBetween(from, until));
  }

  /** What is unfinished on accounts at the end of a year, with the number and the sum of the items. */
  async unfinishedItems(endsAt: Instant) {
    const kind = sql<UnfinishedWork['kind'] | null>`CASE
      WHEN status = 'ENTERED' THEN 'UNCONFIRMED_ENTRIES'
      WHEN ${itemField('disputeId')} IS NOT NULL THEN 'DISPUTED_ITEMS'
      WHEN party = ${this.book ?? associationBook} AND ${itemField('categoryAccount')} IS NULL THEN 'UNNAMED_ITEMS'
      WHEN ${itemField('inFavourOf')} = 'ASSOCIATION' AND ${itemField('dueAt')} < ${endsAt} THEN 'OVERDUE_DEBTS' END`;
    const minor = sql<number>`sum(iif(status = 'ENTERED', ${itemField('$.amount.minor')}, ${itemField('$.open.minor')}))`;
    const rows = await this.reader
      .from('items', { book: this.book })
      .where(sql<boolean>`(status = 'ENTERED' OR "isOpen" = 1) AND ${itemField('datedAt')} < ${endsAt}`)
      .select([kind.as('kind'), sql<number>`count(*)`.as('count'), minor.as('minor')])
      .groupBy(sql`1`)
      .execute();
    return rows.flatMap(({ kind, ...sums }) => (kind ? [{ kind, ...sums }] : []));
  }

  private sums(counted: Counted): Promise<AccountSum[]> {
    return sumAccounts(this.reader, this.inThisBook(counted));
  }

  private openWhere(counted: Counted, options?: OpenItemOptions): Promise<ItemDocument[]> {
    return readOpenItems(this.reader, this.inThisBook(counted), options);
  }

  private inThisBook(counted: Counted): Counted {
    return { ...counted, ...ifSet({ book: this.book }) };
  }

  /** The first page begins at the period's first posting, and not at the founding. */
  private fromFirstOfPage(from: Instant | null, until: Instant | null, { after }: PageRequest): Entries {
    const first = this.datedBetween(from, until).select(sql<number>`min(+sequence)`.as('first'));
    return this.entries().where('sequence', '>=', from && after === undefined ? first : 0);
  }

  /** With a cursor, the search in the index of days begins there and not at the edge of the period. */
  private fromDayOfPage(from: Instant | null, until: Instant | null, { after, backward }: PageRequest): Entries {
    if (after === undefined) return this.datedBetween(from, until);
    return backward ? this.datedBetween(from, null) : this.datedBetween(null, until);
  }

  private datedBetween(datedFrom: Instant | null, datedUntil: Instant | null): Entries {
    return this.entries().where(isEntryWithin(ifSet({ datedFrom, datedUntil })));
  }

  private entries(beforeSequence: number | null = null) {
    const entries = this.reader.from('entries', { book: this.book });
    return beforeSequence === null ? entries : entries.where('sequence', '<', beforeSequence);
  }
}

/** The balances of every closing in every book, in the order of the log. `verify` derives them again. */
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
