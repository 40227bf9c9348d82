import { associationBook, localTime, type Balances } from '@jointly/domain';
import { groupBy, ifSet, instant, money, type Instant, type Money } from '@jointly/kernel';
import { sql, type Expression, type SqlBool } from 'kysely';
import { orderBy, sortBy, sum, sumBy } from 'es-toolkit';
import { parseDocument } from '../../documents';
import { mapPage, readPage, type Page, type PageRequest } from '../../paging';
import type { AccountItemKind, ItemDocument, EntryRow } from '../documents';
import type { accounts } from '../projection';
import { allOf, type Reader, type Select } from '../../reader';
import { isWithin, itemField, type InBook } from '../conditions';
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

/** The date of a posting before it was moved out of a closed year. */
const ownDate = sql<Instant>`coalesce("belongsAt", "datedAt")`;

type Entries = Select<typeof accounts, 'entries'>;

async function sumByAccount(entries: Entries): Promise<Balances> {
  const found = await entries
    .select(({ fn }) => ['account', fn.sum<number>('minor').as('minor')])
    .groupBy('account')
    .orderBy('account')
    .execute();
  return new Map(found.flatMap(({ account, minor }) => (minor === 0 ? [] : [[account, minor] as const])));
}

async function sumWithFees(entries: Entries): Promise<Balances> {
  // All names that begin with "action:", since ";" follows ":" in ASCII. SQLite uses the index for a range, and not for
  // LIKE.
  const actionPostings = entries.where('account', '>', 'action:').where('account', '<', 'action;').select('sequence');
  const fees = await sumByAccount(entries.where('account', '=', 'reserve').where('sequence', 'in', actionPostings));
  return new Map([...(await sumByAccount(entries)), ...feeLines(fees.get('reserve') ?? 0)]);
}

async function countPostings(entries: Entries): Promise<number> {
  return (await entries.select(sql<number>`count(distinct sequence)`.as('n')).executeTakeFirstOrThrow()).n;
}

type Line = [account: string, minor: number];

/** The lines of a posting, with those that show a joint action's fee as income. Debits come first. */
function withFeeLines(lines: readonly Line[]): Line[] {
  const isOfAction = lines.some(([account]) => account.startsWith('action:'));
  const [, toReserve = 0] = lines.find(([account]) => account === 'reserve') ?? [];
  return orderBy([...lines, ...feeLines(isOfAction ? toReserve : 0)], [([, one]) => Math.sign(one)], ['desc']);
}

const otherSide = { ASSOCIATION: 'PARTY', PARTY: 'ASSOCIATION' } as const;

/**
 * An item with the amount that was open at an earlier time. That is below zero between a backdated write-off and the day
 * on which the item was open again, and the other side is then entitled to it.
 */
function withOpenAmount({ dueAt, ...row }: { document: string; open: number; dueAt: Instant | null }): ItemDocument {
  const item = parseDocument<ItemDocument>(row);
  const inFavourOf = row.open < 0 ? otherSide[item.inFavourOf] : item.inFavourOf;
  return { ...item, dueAt, inFavourOf, open: money(Math.abs(row.open), item.open.currency) };
}

function sumDebts(open: readonly ItemDocument[]): Balances {
  const byParty = groupBy(
    open.filter(({ inFavourOf }) => inFavourOf === 'ASSOCIATION'),
    ({ partyId }) => `party:${partyId}`,
  );
  return new Map([...byParty].map(([account, debts]) => [account, sumBy(debts, ({ open }) => open.minor)]));
}

/** Queries on the financial years of one book. */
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
    const found = this.entries().select(sql<Instant | null>`min("datedAt")`.as('first'));
    return (await found.executeTakeFirstOrThrow()).first;
  }

  /** The sums of the postings. */
  posted(cut: Cut): Promise<Balances> {
    return sumByAccount(this.entriesBefore(cut));
  }

  /** The cash in the books at the end of the day of a count. The books of a closed year are those at its closing. */
  async cashAtCount({ countedAt, sequence }: { countedAt: Instant; sequence?: number }, timeZone: string) {
    const nextDay = localTime(countedAt, timeZone).add({ days: 1 }).startOfDay();
    const posted = await this.posted({ until: instant(nextDay.epochMilliseconds), sequence: sequence ?? null });
    return posted.get('cash') ?? 0;
  }

  /** The sums of the postings, with the fees of joint actions as income. */
  balances(cut: Cut): Promise<Balances> {
    return sumWithFees(this.entriesBefore(cut));
  }

  /** The same of all that counts before a moment. Late postings count on their first open day. */
  balancesCounting(until: Instant): Promise<Balances> {
    return sumWithFees(this.datedBetween(null, until));
  }

  /** What each party owes at a cut, without deducting its credit. Nothing for a closing whose statement set them off. */
  async debtsApart({ until, sequence }: Cut): Promise<Balances> {
    if ((await this.years()).closings.some((one) => one.sequence === sequence && !one.isGross)) return new Map();
    return sumDebts(
      await this.openWhere(allOf([sql`${ownDate} < ${until}`, sequence !== null && sql`sequence < ${sequence}`])),
    );
  }

  /** What all parties owe by the entries of a period that has no start. */
  async totalDebts(period: InBook): Promise<number> {
    return sum([...sumDebts(await this.openWhere(isWithin(period))).values()]);
  }

  /** The items that are open by the entries with an earlier accounting date, the earliest due first. */
  openBefore(datedUntil: Instant, maxItems: number): Promise<ItemDocument[]> {
    return this.openWhere(isWithin({ datedUntil }), maxItems);
  }

  /** The items that were open at a time, with their due dates of that time. */
  openAt(asOf: Instant, maxItems: number): Promise<ItemDocument[]> {
    return this.openWhere(sql`at <= ${asOf}`, maxItems, sql`past."dueAt"`);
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

  /** The postings that count within a period, in the order in which they were recorded. */
  async journal(from: Instant | null, until: Instant | null, page: PageRequest): Promise<Page<Posting>> {
    const postings = this.datedBetween(from, until)
      .select(['sequence as since', 'itemId', 'at', 'datedAt', 'belongsAt', 'currency'])
      .select(sql<string>`json_group_array(json_array(account, minor))`.as('lines'))
      .groupBy('sequence');
    const found = await readPage(postings, page, { by: 'sequence' });
    return mapPage(found, ({ lines, currency, ...posting }) => ({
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
    const found = await this.reader
      .from('items', { book: this.book })
      .where(sql<boolean>`(status = 'ENTERED' OR "isOpen" = 1) AND ${itemField('datedAt')} < ${endsAt}`)
      .select([kind.as('kind'), sql<number>`count(*)`.as('count'), minor.as('minor')])
      .groupBy(sql`1`)
      .execute();
    return found.flatMap(({ kind, ...sums }) => (kind ? [{ kind, ...sums }] : []));
  }

  /** @param maxItems -1 for all */
  private async openWhere(isCounted: Expression<SqlBool>, maxItems = -1, dueAt = itemField<Instant | null>('dueAt')) {
    // With max(), SQLite takes `dueAt` from the latest row.
    const openAmounts = this.reader
      .from('openChanges', { book: this.book })
      .where(isCounted)
      .groupBy('item')
      .select(({ fn }) => ['item', 'dueAt', fn.sum<number>('minor').as('open'), fn.max('sequence').as('last')]);
    const found = await this.reader
      .fromResult(openAmounts.as('past'))
      .innerJoin('items', (join) => join.on('items.key', '=', sql`${this.reader.key('')} || past.item`))
      .where('past.open', '!=', 0)
      .select(['items.document', 'past.open', dueAt.as('dueAt')])
      .orderBy(dueAt)
      .limit(maxItems)
      .execute();
    return found.map(withOpenAmount);
  }

  private datedBetween(datedFrom: Instant | null, datedUntil: Instant | null): Entries {
    return this.entries().where(isWithin(ifSet({ datedFrom, datedUntil })));
  }

  private entriesBefore({ until, sequence }: Cut): Entries {
    return this.entries(sequence).where(ownDate, '<', until);
  }

  private entries(beforeSequence: number | null = null) {
    const entries = this.reader.from('entries', { book: this.book });
    return beforeSequence === null ? entries : entries.where('sequence', '<', beforeSequence);
  }
}

/** The balances of every closing in every book, in the order of the log. `verify` derives them again. */
export async function readClosedBalances(reader: Reader<typeof accounts>) {
  const all = (await reader.find('years')).flatMap(({ book, closings }) => closings.map((one) => ({ book, ...one })));
  return Promise.all(
    sortBy(all, ['sequence']).map(async ({ book, endsAt, sequence }) => {
      const balances = await new YearQueries(reader, book).posted({ until: endsAt, sequence });
      return { sequence, closed: { book: book ?? associationBook, endsAt, balances: Object.fromEntries(balances) } };
    }),
  );
}
