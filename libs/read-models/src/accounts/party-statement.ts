// The statement of one party's account.
import { money } from '@jointly/kernel';
import { sql } from 'kysely';
import { mapPage, readPage, reversed, type Page, type PageRequest } from '../paging';
import type { Reader } from '../reader';
import { isWithin, type InBook } from './conditions';
import type { StatementLine } from './documents';
import type { accounts } from './projection';

/** Which lines of an account a statement shows, and in which order. */
export interface StatementRequest extends InBook {
  /** Whether the statement begins with the latest line. Otherwise it begins with the earliest. */
  readonly latestFirst?: boolean;
  /**
   * Whether lines and balances follow the accounting days. Lines of one day stay in the order of posting. A period of
   * accounting dates implies it.
   */
  readonly byDate?: boolean;
}

/** Reads a page of a party's statement. Each line has the balance after it, including the lines before the period. */
export async function readStatement(
  reader: Reader<typeof accounts>,
  party: string,
  page: PageRequest,
  request: StatementRequest,
): Promise<Page<StatementLine>> {
  const { book = null, byDate, latestFirst, datedFrom, datedUntil } = request;
  const hasPeriodOfDates = (datedFrom ?? datedUntil) !== undefined;
  const isByDate = byDate === true || hasPeriodOfDates;
  const lineOrder = isByDate ? sql`day, sequence` : sql`sequence`;
  const entries = reader.from('entries', { book, account: `party:${party}` });
  const withBalances = entries
    .select(['sequence', 'at', 'datedAt', 'belongsAt', 'day', 'kind', 'itemId', 'actionId', 'minor', 'currency'])
    .select('correctsDay')
    .select(sql<number>`sum(minor) over (order by ${lineOrder})`.as('balance'));
  const inPeriod = reader.fromResult(withBalances.as('lines')).selectAll().where(isWithin(request));
  // The cursor is an event's number. `readPage` looks up that event's day in `rows`, to know where the page begins.
  const sorted = { by: isByDate ? ['day'] : [], rows: entries.selectAll() };
  const rows = await readPage(inPeriod, latestFirst ? reversed(page) : page, { by: 'sequence', sorted });
  return mapPage(rows, ({ minor, balance, currency, sequence: since, day: _, ...line }) => ({
    ...line,
    correctsDay: line.correctsDay === 1,
    amount: money(minor, currency),
    balance: money(balance, currency),
    since,
  }));
}
