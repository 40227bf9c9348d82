// Adds up the accounts of a book without reading the years before the date that is asked for.
import { compact } from 'es-toolkit';
import { sql, type RawBuilder } from 'kysely';
import { ifSet, type Instant } from '@jointly/kernel';
import { allOf, unindexed, type Reader } from '../reader';
import { dayAfter, dayBefore, isEntryWithin, isWithin, ownDate, type InBook } from './conditions';
import { allTime, monthOf } from './month-totals';
import type { accounts } from './projection';

type AccountReader = Reader<typeof accounts>;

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
    ? [selectEntries(reader, counted, isEntryWithin(counted))]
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
  const { ownUntil, datedUntil: end = ownUntil, until, upTo } = counted;
  const lastMonth = end ? monthOf(dayAfter(end)) : '9999-12';
  const lastDay = `${lastMonth}-31`;
  const isInMonths = allOf([sql`day <= ${lastDay}`, isDatedInTime(counted)]);
  // The entries up to the last month that don't count are dated too late, were recorded too late, or come too late in
  // the log. No entry meets two of these conditions, so none is subtracted twice.
  const exclusionConditions = compact([
    end && sql`day BETWEEN ${dayBefore(end)} AND ${lastDay} AND NOT (${isDatedInTime(counted)})`,
    until && sql`at >= ${until} AND ${unindexed(isInMonths)}`,
    upTo !== undefined && sql`sequence > ${upTo} AND ${unindexed(allOf([isInMonths, isWithin(ifSet({ until }))]))}`,
  ]);
  const isInLaterMonth = unindexed(allOf([sql`day > ${lastDay}`, isWithin(counted)]));
  return [
    selectTotals(reader, counted, sql`month = ${allTime}`),
    selectTotals(reader, counted, sql`month > ${lastMonth}`, -1),
    ...exclusionConditions.map((condition) => selectEntries(reader, counted, condition, -1)),
    // An entry that was moved out of a closed year may have been subtracted with a later month. It is added back if its
    // original date (`belongsAt`) counts.
    ...(ownUntil ? [selectEntries(reader, counted, sql`"belongsAt" < ${ownUntil} AND ${isInLaterMonth}`)] : []),
  ];
}

function selectTotals(reader: AccountReader, { book }: InBook, condition: RawBuilder<unknown>, sign = 1) {
  const totals = reader.from('monthTotals', { book: book ?? null }).selectAll();
  return sql`SELECT account, currency, minor, fee, count, ${sign} AS sign FROM ${totals} WHERE ${condition}`;
}

function selectEntries(reader: AccountReader, { book }: InBook, condition: RawBuilder<unknown>, sign = 1) {
  const entries = reader.from('entries', { book: book ?? null }).selectAll();
  return sql`SELECT account, currency, minor, fee, 1 AS count, ${sign} AS sign FROM ${entries} WHERE ${condition}`;
}
