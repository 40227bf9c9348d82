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

/** The period of a review. It includes its start and not its end. Null stands for no limit. */
export interface ReviewPeriod extends Record<'periodStartsAt' | 'periodEndsAt', Instant | null> {
  /** The numbers of later events that belong to the period. They are listed whatever their dates are. */
  readonly lateSequences?: readonly number[];
}

/** The most postings that one review reads. */
export const mostOutflows = 20_000;

/** Returns the period's limits as texts to compare with. A missing limit sorts before or after all times. */
export const toReviewBounds = ({ periodStartsAt, periodEndsAt }: ReviewPeriod) => ({
  start: periodStartsAt ?? '',
  end: periodEndsAt ?? 'z',
});

/** The SQL condition that this field of a document has the number of a late event. */
export const isLate = ({ lateSequences = [] }: ReviewPeriod, field: 'since' | 'sequence') =>
  lateSequences.length > 0 ? sql`document ->> ${field} IN ${jsonList(lateSequences)}` : sql`0`;

export interface Outflows {
  readonly outflows: readonly CountedOutflow[];
  /** False if there are too many, so that only the largest were read. */
  readonly isComplete: boolean;
  /** Each book with the money out of its cash book, in minor units. */
  readonly books: readonly { readonly book: string | null; readonly moneyOut: number }[];
}

/** Reads the outflows that are dated or were recorded in the period. Only those dated in it count towards totals. */
export async function readOutflows(reader: AccountReader, period: ReviewPeriod, limit: number): Promise<Outflows> {
  const { start, end } = toReviewBounds(period);
  const inPeriod = sql`(at >= ${start} AND at < ${end} OR datedAt >= ${start} AND datedAt < ${end} OR ${isLate(period, 'since')})`;
  const storedOutflows = await reader.find('outflows', {}, sql`AND ${inPeriod} ORDER BY minor DESC LIMIT ${limit + 1}`);
  const bookRows = await reader
    .from('monthTotals', { month: allTime })
    .select(sql<string | null>`book`.as('book'))
    .distinct()
    .orderBy('book')
    .execute();
  const bookResults = await mapAsync(bookRows, ({ book }) => {
    const outflows = storedOutflows.slice(0, limit).filter((outflow) => outflow.book === book);
    return readBook(reader, book, outflows, period);
  });
  return {
    outflows: bookResults.flatMap(({ outflows }) => outflows),
    isComplete: storedOutflows.length <= limit,
    books: bookResults.map(({ book, moneyOut }) => ({ book, moneyOut })),
  };
}

async function readBook(
  reader: AccountReader,
  book: string | null,
  storedOutflows: readonly Outflow[],
  period: ReviewPeriod,
) {
  const request = ifSet({ book, datedFrom: period.periodStartsAt, datedUntil: period.periodEndsAt });
  const notClosedYet = Infinity;
  const closingSequence = (await findClosing(reader, request)) ?? notClosedYet;
  const uncovered = await findUncovered(reader, book, storedOutflows, period);
  const shortCounts = await listShortCounts(reader, book, period);
  const outflows = [...storedOutflows, ...shortCounts].map((outflow) => {
    const uncoveredMinor = uncovered.get(outflow.id);
    return {
      ...countInPeriod(period, outflow, closingSequence),
      uncovered: uncoveredMinor === undefined ? null : money(uncoveredMinor, outflow.amount.currency),
    };
  });
  return { book, outflows, moneyOut: (await sumCashBook(reader, request)).moneyOut };
}

/**
 * Returns the outflow with the amounts that count in the period, after its reversals.
 * - Money that went out is lowered by all reversals, as in the cash book, except those after the year was closed.
 * - An amount that was given up is lowered by reversals dated before the period's end, as in the annual statement.
 * @param closingSequence the number of the event that closed the year in which the period ends
 */
function countInPeriod(period: ReviewPeriod, outflow: Outflow, closingSequence: number) {
  const { start, end } = toReviewBounds(period);
  const { amount, moneyOut, givenUp, datedAt, reversals } = outflow;
  const countedReversals = reversals.filter((reversal) =>
    moneyOut > 0 ? reversal.sequence < closingSequence : reversal.datedAt < end,
  );
  const unreversedAmount = amount.minor - sumBy(countedReversals, ({ minor }) => minor);
  const isDatedInPeriod = start <= datedAt && datedAt < end;
  const amountInPeriod = (figure: number) => (isDatedInPeriod ? Math.min(figure, unreversedAmount) : 0);
  return {
    ...outflow,
    moneyOut: amountInPeriod(moneyOut),
    givenUp: amountInPeriod(givenUp),
    isReversed: unreversedAmount <= 0,
  };
}

/**
 * Returns the uncovered part of each payment, by the payment's id. That is the part that had settled no bill at the end
 * of the period, plus the part of an advance that had been written off.
 */
async function findUncovered(
  reader: AccountReader,
  book: string | null,
  outflows: readonly Outflow[],
  period: ReviewPeriod,
): Promise<Map<string, number>> {
  const { end } = toReviewBounds(period);
  const payments = outflows.filter(({ isPayment }) => isPayment);
  const openAmounts = await reader
    .from('openChanges', { book })
    .where('item', 'in', jsonList(idsOf(payments)))
    .where(unindexed(sql`"datedAt" < ${end}`))
    .select(['item', sql<number>`sum(minor)`.as('minor')])
    .groupBy('item')
    .having(sql<boolean>`sum(minor) > 0`)
    .execute();
  const advanceIds = idsOf(payments.filter(({ group }) => group === 'ADVANCE'));
  const advances = await reader.byIds('items', advanceIds);
  const writtenOffAdvances = advances.filter(({ writtenOff, settledAt }) => {
    const wasSettledBeforeEnd = (settledAt ?? end) < end;
    return writtenOff.minor > 0 && wasSettledBeforeEnd;
  });
  const uncovered = new Map(openAmounts.map(({ item, minor }) => [item, minor]));
  for (const { id, writtenOff } of writtenOffAdvances) uncovered.set(id, (uncovered.get(id) ?? 0) + writtenOff.minor);
  return uncovered;
}

/**
 * Makes an outflow for each closing of a year at which less cash was counted than the books show. Such a closing posts
 * nothing, so these outflows are not stored.
 */
async function listShortCounts(reader: AccountReader, book: string | null, period: ReviewPeriod): Promise<Outflow[]> {
  const { start, end } = toReviewBounds(period);
  const queries = new YearQueries(reader, book);
  const closings = (await queries.years()).closings.filter(({ endsAt }) => start < endsAt && endsAt <= end);
  const { timeZone = 'UTC' } = (await reader.get('timeZones', wholeAssociation)) ?? {};
  const counts = await mapAsync(closings, async (closing) => {
    const { yearChangeId: id, sequence: since, cashCounted, closedAt: at, note: purpose, evidence } = closing;
    const missingCash = (await queries.cashAtCount(closing, timeZone)) - cashCounted.minor;
    const figures = { amount: money(missingCash, cashCounted.currency), moneyOut: 0, givenUp: 0, reversals: [] };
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
