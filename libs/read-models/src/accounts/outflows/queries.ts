// Reads the outflows of all books for the auditor's review of a period: money that left, and claims that were given up.
import { mapAsync, sumBy } from 'es-toolkit';
import { sql } from 'kysely';
import { momentBefore } from '@jointly/domain';
import { idsOf, ifSet, money, type Instant } from '@jointly/kernel';
import { wholeAssociation } from '@jointly/projections';
import { jsonList, unindexed, type Reader } from '../../reader';
import { findClosing, sumCashBook } from '../cash-totals';
import { allTime } from '../month-totals';
import type { accounts } from '../projection';
import { YearQueries } from '../years/queries';
import type { CountedOutflow, Outflow } from './documents';

type AccountReader = Reader<typeof accounts>;

/** It includes its start and not its end. Null stands for no limit. */
export type ReviewPeriod = Record<'periodStartsAt' | 'periodEndsAt', Instant | null>;

/** The most postings that one review reads. */
export const mostOutflows = 20_000;

/** Texts that sort before and after all times stand for the missing limits. */
export const toReviewBounds = ({ periodStartsAt, periodEndsAt }: ReviewPeriod) => ({
  start: periodStartsAt ?? '',
  end: periodEndsAt ?? 'z',
});

export interface Outflows {
  readonly outflows: readonly CountedOutflow[];
  /** False if there are too many, so that only the largest were read. */
  readonly isComplete: boolean;
  /** Each book with the money out of its cash book, in minor units. */
  readonly books: readonly { readonly book: string | null; readonly moneyOut: number }[];
}

/** All that is dated or was recorded in the period. Only what is dated in it has figures. */
export async function readOutflows(reader: AccountReader, period: ReviewPeriod, limit: number): Promise<Outflows> {
  const { start, end } = toReviewBounds(period);
  const inPeriod = sql`(at >= ${start} AND at < ${end} OR datedAt >= ${start} AND datedAt < ${end})`;
  const storedOutflows = await reader.find('outflows', {}, sql`AND ${inPeriod} ORDER BY minor DESC LIMIT ${limit + 1}`);
  const bookRows = await reader
    .from('monthTotals', { month: allTime })
    .select(sql<string | null>`book`.as('book'))
    .distinct()
    .orderBy('book')
    .execute();
  const parts = await mapAsync(bookRows, ({ book }) => {
    const outflows = storedOutflows.slice(0, limit).filter((outflow) => outflow.book === book);
    return readBook(reader, book, outflows, period);
  });
  return {
    outflows: parts.flatMap(({ outflows }) => outflows),
    isComplete: storedOutflows.length <= limit,
    books: parts.map(({ book, moneyOut }) => ({ book, moneyOut })),
  };
}

async function readBook(
  reader: AccountReader,
  book: string | null,
  storedOutflows: readonly Outflow[],
  period: ReviewPeriod,
) {
  const request = ifSet({ book, datedFrom: period.periodStartsAt, datedUntil: period.periodEndsAt });
  const closedBy = (await findClosing(reader, request)) ?? Infinity;
  const uncovered = await findUncovered(reader, book, storedOutflows, period);
  const shortCounts = await listShortCounts(reader, book, period);
  const outflows = [...storedOutflows, ...shortCounts].map((outflow) => {
    const uncoveredMinor = uncovered.get(outflow.id);
    return {
      ...countInPeriod(period, outflow, closedBy),
      uncovered: uncoveredMinor === undefined ? null : money(uncoveredMinor, outflow.amount.currency),
    };
  });
  return { book, outflows, moneyOut: (await sumCashBook(reader, request)).moneyOut };
}

/**
 * Money that is reversed counts in no period, as in the cash book, unless its year was closed before. What was given up
 * counts until the date of its reversal, as in the statement.
 * @param closedBy the number of the event that closed the year in which the period ends
 */
function countInPeriod(period: ReviewPeriod, outflow: Outflow, closedBy: number) {
  const { start, end } = toReviewBounds(period);
  const { amount, moneyOut, givenUp, datedAt, reversals } = outflow;
  const counted = reversals.filter((reversal) =>
    moneyOut > 0 ? reversal.sequence < closedBy : reversal.datedAt < end,
  );
  const unreversed = amount.minor - sumBy(counted, ({ minor }) => minor);
  const isDatedInPeriod = start <= datedAt && datedAt < end;
  const count = (figure: number) => (isDatedInPeriod ? Math.min(figure, unreversed) : 0);
  return { ...outflow, moneyOut: count(moneyOut), givenUp: count(givenUp), isReversed: unreversed <= 0 };
}

/**
 * By the id of each payment: what was open of it at the end of the period, or was an advance and had been written off.
 */
async function findUncovered(
  reader: AccountReader,
  book: string | null,
  outflows: readonly Outflow[],
  period: ReviewPeriod,
): Promise<Map<string, number>> {
  const { end } = toReviewBounds(period);
  const payments = outflows.filter(({ isPayment }) => isPayment);
  const open = await reader
    .from('openChanges', { book })
    .where('item', 'in', jsonList(idsOf(payments)))
    .where(unindexed(sql`"datedAt" < ${end}`))
    .select(['item', sql<number>`sum(minor)`.as('minor')])
    .groupBy('item')
    .having(sql<boolean>`sum(minor) > 0`)
    .execute();
  const advanceIds = idsOf(payments.filter(({ group }) => group === 'ADVANCE'));
  const advances = await reader.byIds('items', advanceIds);
  const lost = advances.filter(({ writtenOff, settledAt }) => writtenOff.minor > 0 && (settledAt ?? end) < end);
  const uncovered = new Map(open.map(({ item, minor }) => [item, minor]));
  for (const { id, writtenOff } of lost) uncovered.set(id, (uncovered.get(id) ?? 0) + writtenOff.minor);
  return uncovered;
}

/** A year can be closed although its count found less cash than the books have. That posts nothing. */
async function listShortCounts(reader: AccountReader, book: string | null, period: ReviewPeriod): Promise<Outflow[]> {
  const { start, end } = toReviewBounds(period);
  const queries = new YearQueries(reader, book);
  const closings = (await queries.years()).closings.filter(({ endsAt }) => start < endsAt && endsAt <= end);
  const { timeZone = 'UTC' } = (await reader.get('timeZones', wholeAssociation)) ?? {};
  const counts = await mapAsync(closings, async (closing) => {
    const { yearChangeId: id, sequence: since, cashCounted, closedAt: at, note: purpose, evidence } = closing;
    const missing = (await queries.cashAtCount(closing, timeZone)) - cashCounted.minor;
    const figures = { amount: money(missing, cashCounted.currency), moneyOut: 0, givenUp: 0, reversals: [] };
    const datedAt = momentBefore(closing.endsAt);
    return {
      ...figures,
      group: 'CASH_COUNT' as const,
      id,
      since,
      book,
      at,
      datedAt,
      purpose,
      ...ifSet({ paper: evidence }),
    };
  });
  return counts.filter(({ amount }) => amount.minor > 0);
}
