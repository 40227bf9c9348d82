// Adds up the accounts of a book without reading the years before the date that is asked for.
// Each query here gives rows with a `sign`, which says whether they are added or subtracted. An entry has three places
// in time: its accounting date (`datedAt`, and `day`), the time of its recording (`at`), and its event's number
// (`sequence`). `unindexed` only keeps SQLite from choosing an index. The book null is the association's own.
import { sql, type RawBuilder } from 'kysely';
import { ifSet, type Instant } from '@jointly/kernel';
import { allOf, unindexed, type Reader } from '../reader';
import { dayAfter, dayBefore, isEntryWithin, isWithin, ownDate, type InBook } from './conditions';
import { allTime, monthOf } from './month-totals';
import type { accounts } from './projection';

type AccountReader = Reader<typeof accounts>;

const add = 1;
const subtract = -1;

/** Which entries count. */
export interface Counted extends InBook {
  /** In place of `datedUntil`: an entry that was moved out of a closed year counts from its own date. */
  readonly ownUntil?: Instant;
}

export interface AccountSum {
  readonly account: string;
  readonly currency: string;
  readonly minor: number;
  /** The part of it that joint actions put into the reserve. */
  readonly fee: number;
}

/** Returns the sum of the counted entries of each account, ordered by name. An account without any is left out. */
export function sumAccounts(reader: AccountReader, counted: Counted): Promise<AccountSum[]> {
  const hasStart = (counted.from ?? counted.datedFrom) !== undefined;
  const parts = hasStart
    ? [selectEntries(reader, counted, isEntryWithin(counted), add)]
    : listPartsOfBalance(reader, counted);
  // One statement reads all parts, so that no posting falls between them.
  return reader
    .fromResult(sql<AccountSum>`(${sql.join(parts, sql` UNION ALL `)})`.as('parts'))
    .select(['account', 'currency', sql<number>`sum(sign * minor)`.as('minor'), sql<number>`sum(sign * fee)`.as('fee')])
    .groupBy(['account', 'currency'])
    .having(sql<boolean>`sum(sign * count) > 0`)
    .orderBy('account')
    .execute();
}

/** The SQL condition that an entry is dated before the end of the period. */
export const isDatedInTime = ({ ownUntil, datedUntil }: Counted) =>
  allOf([ownUntil && sql`${ownDate} < ${ownUntil}`, isWithin(ifSet({ datedUntil }))]);

/**
 * Lists the SQL queries whose signed sums give each balance. A balance is the total of all time, less the totals of
 * later months, less the other entries that don't count. For a balance on 10 March, the totals from April on are
 * subtracted, and then the single entries of the rest of March.
 */
function listPartsOfBalance(reader: AccountReader, counted: Counted) {
  const { ownUntil } = counted;
  const end = counted.datedUntil ?? ownUntil;
  // The day after the end is taken, since the association's time zone may be ahead of UTC.
  const lastMonth = end ? monthOf(dayAfter(end)) : '9999-12';
  // Days are compared as text, so the 31st serves for every month.
  const lastDay = `${lastMonth}-31`;

  const parts = [
    selectTotals(reader, counted, sql`month = ${allTime}`, add),
    selectTotals(reader, counted, sql`month > ${lastMonth}`, subtract),
  ];
  for (const isExcluded of listExclusions(counted, end, lastDay)) {
    parts.push(selectEntries(reader, counted, isExcluded, subtract));
  }
  // An entry that was moved out of a closed year may have been subtracted with a later month. It is added back if its
  // original date (`belongsAt`) counts.
  if (ownUntil) {
    const isInLaterMonth = unindexed(allOf([sql`day > ${lastDay}`, isWithin(counted)]));
    parts.push(selectEntries(reader, counted, sql`"belongsAt" < ${ownUntil} AND ${isInLaterMonth}`, add));
  }
  return parts;
}

/**
 * Lists the SQL conditions for the entries up to `lastDay` that don't count. No entry meets two of these conditions, so
 * none is subtracted twice.
 * @param end the accounting date at which the period ends, if it has one
 */
function listExclusions(counted: Counted, end: Instant | undefined, lastDay: string): RawBuilder<unknown>[] {
  const { until: recordedUntil, upTo: lastSequence } = counted;
  const hasCountedDate = allOf([sql`day <= ${lastDay}`, isDatedInTime(counted)]);
  const exclusions: RawBuilder<unknown>[] = [];
  if (end) {
    const isDatedTooLate = sql`day BETWEEN ${dayBefore(end)} AND ${lastDay} AND NOT (${isDatedInTime(counted)})`;
    exclusions.push(isDatedTooLate);
  }
  if (recordedUntil) {
    const isRecordedTooLate = sql`at >= ${recordedUntil} AND ${unindexed(hasCountedDate)}`;
    exclusions.push(isRecordedTooLate);
  }
  if (lastSequence !== undefined) {
    const countsOtherwise = allOf([hasCountedDate, isWithin(ifSet({ until: recordedUntil }))]);
    const isTooLateInLog = sql`sequence > ${lastSequence} AND ${unindexed(countsOtherwise)}`;
    exclusions.push(isTooLateInLog);
  }
  return exclusions;
}

function selectTotals(reader: AccountReader, { book }: InBook, condition: RawBuilder<unknown>, sign: 1 | -1) {
  const totals = reader.from('monthTotals', { book: book ?? null }).selectAll();
  return sql`SELECT account, currency, minor, fee, count, ${sign} AS sign FROM ${totals} WHERE ${condition}`;
}

function selectEntries(reader: AccountReader, { book }: InBook, condition: RawBuilder<unknown>, sign: 1 | -1) {
  const entries = reader.from('entries', { book: book ?? null }).selectAll();
  return sql`SELECT account, currency, minor, fee, 1 AS count, ${sign} AS sign FROM ${entries} WHERE ${condition}`;
}
