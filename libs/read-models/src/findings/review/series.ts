// Tells regular payments under one contract from a bill that is paid twice. The "rhythm" is the usual number of months
// between two payments. With rent paid on 1 January, 1 February, 3 February and 1 March, the rhythm is 1, and the
// payment of 3 February is not part of the regular series.
import { daysAfter, instant, type Instant } from '@jointly/kernel';
import { sortBy } from 'es-toolkit';
import { daysBetween } from '../rules/rule';
import type { Entry } from './documents';

/** A payment in the last 7 days of a month can be for the next month, if the previous payment is 15 days old. */
const earlyPayment = { days: 7, leastGapDays: 15 };

/** The shortest gap between payments that counts for the rhythm. A late payment is soon followed by the next. */
const leastGapDays = 20;

const averageDaysInMonth = 30.4;

/**
 * Returns the number of the month of an entry's day, or of some days later. All months are numbered in a row, so the
 * difference of two numbers is the months between them.
 */
function monthOfDay({ day }: Entry, daysLater: number): number {
  const laterDay = daysAfter(instant(day), daysLater);
  return 12 * Number(laterDay.slice(0, 4)) + Number(laterDay.slice(5, 7));
}

export const lowerMedian = (values: readonly number[]): number | undefined =>
  values.toSorted((first, second) => first - second)[Math.floor((values.length - 1) / 2)];

/** The usual number of months from one payment to the next. */
function findRhythm(dates: readonly Instant[]): number {
  const gaps = dates.slice(1).map((date, index) => daysBetween(dates[index] ?? date, date));
  const usualGapDays = lowerMedian(gaps.filter((gap) => gap >= leastGapDays)) ?? 0;
  return Math.max(1, Math.round(usualGapDays / averageDaysInMonth));
}

/** Whether a period has begun that the payments so far do not cover. So a late payment leaves room for the next. */
function isDue(entry: Entry, series: readonly Entry[], rhythm: number): boolean {
  const first = series[0];
  const last = series.at(-1);
  if (!first || !last) return true;
  const monthsCoveredAfterFirst = (series.length - 1) * rhythm;
  const countMonthsSinceFirst = (daysLater: number) => monthOfDay(entry, daysLater) - monthOfDay(first, daysLater);
  if (countMonthsSinceFirst(0) > monthsCoveredAfterFirst) return true;

  // A payment near the end of a month can be an early one for the next month. Moving both dates a week ahead shows it.
  const isEarlyPayment = countMonthsSinceFirst(earlyPayment.days) > monthsCoveredAfterFirst;
  return isEarlyPayment && daysBetween(last.datedAt, entry.datedAt) >= earlyPayment.leastGapDays;
}

/**
 * Finds the regular series among entries with one paper, category and amount. It has at most one payment for each
 * month, quarter or year, and is sorted by date. Two payments are a series only while a third can still come.
 * @param latestAt when the latest bill of the association was entered
 */
export function findSeries(entries: readonly Entry[], latestAt: Instant): Entry[] {
  const byDate = sortBy(entries, ['datedAt', 'sequence']);
  const rhythm = findRhythm(byDate.map(({ datedAt }) => datedAt));
  const series: Entry[] = [];
  for (const entry of byDate) {
    if (isDue(entry, series, rhythm)) series.push(entry);
  }
  if (series.length !== 2) return series;
  const daysSinceSecond = daysBetween(series[1]?.datedAt ?? latestAt, latestAt);
  const isThirdOverdue = daysSinceSecond > 31 * (rhythm + 1);
  return isThirdOverdue ? [] : series;
}
