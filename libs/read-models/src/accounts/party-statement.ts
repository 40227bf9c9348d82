// The statement of one party's account.
import { ifSet, money } from '@jointly/kernel';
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
  /** Whether to list payments and corrections that only changed what was written off, and so left the balance as it was. */
  readonly withRecoveries?: boolean;
}

const lineColumns = [
  'sequence',
  'at',
  'datedAt',
  'belongsAt',
  'day',
  'kind',
  'itemId',
  'actionId',
  'minor',
  'currency',
  'correctsDay',
] as const;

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
  const ofParty = { book, account: `party:${party}` };
  const recoveries = reader.from('recoveries', ofParty);
  const entries = reader.from('entries', ofParty).select(lineColumns);
  const lines = request.withRecoveries
    ? entries.unionAll(recoveries.select(lineColumns).where('minor', '=', 0))
    : entries;
  const withBalances = reader
    .fromResult(lines.as('posted'))
    .selectAll()
    .select(sql<number>`sum(minor) over (order by ${lineOrder})`.as('balance'));
  const inPeriod = reader.fromResult(withBalances.as('lines')).selectAll().where(isWithin(request));
  // The cursor is an event's number. `readPage` looks up that event's day in `rows`, to know where the page begins.
  const sorted = { by: isByDate ? ['day'] : [], rows: lines };
  const rows = await readPage(inPeriod, latestFirst ? reversed(page) : page, { by: 'sequence', sorted });
  const recoveryRows = await recoveries.select(['sequence', 'recovered', 'currency']).execute();
  const recoveredByEvent = new Map(recoveryRows.map((row) => [row.sequence, money(row.recovered, row.currency)]));
  return mapPage(rows, ({ minor, balance, currency, sequence: since, day: _, ...line }) => ({
    ...line,
    correctsDay: line.correctsDay === 1,
    amount: money(minor, currency),
    ...ifSet({ recovered: recoveredByEvent.get(since) }),
    balance: money(balance, currency),
    since,
  }));
}
