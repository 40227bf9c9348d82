// Tells regular payments under one contract from a bill that is paid twice. The "rhythm" is the usual number of months
// between two payments. With rent paid on 1 January, 1 February, 3 February and 1 March, the rhythm is 1, and the
// payment of 3 February is not part of the regular series.
import { daysAfter, type Instant } from '@jointly/kernel';
import { sortBy } from 'es-toolkit';
import { daysBetween } from '../rules/rule';
import type { Entry } from './documents';

/** A payment in the last 7 days of a month can be for the next month, if the previous payment is 15 days old. */
const earlyPayment = { days: 7, leastGapDays: 15 };

/** The shortest gap between payments that counts for the rhythm. A late payment is soon followed by the next. */
const leastGapDays = 20;

const averageDaysInMonth = 30.4;

/** Numbers all months in a row, so that the difference of two numbers is the months between them. */
const toMonthNumber = (at: Instant): number => 12 * Number(at.slice(0, 4)) + Number(at.slice(5, 7));

/**
 * Returns the number of the month of a date, or of some days later. People often give only a day, which is stored as
 * its first moment in their time zone. Adding half a day brings that moment into the same day in UTC.
 */
const monthOfDay = (at: Instant, daysLater = 0): number => toMonthNumber(daysAfter(at, daysLater + 0.5));

export const lowerMedian = (values: readonly number[]): number | undefined =>
  values.toSorted((first, second) => first - second)[Math.floor((values.length - 1) / 2)];

/** The usual number of months from one payment to the next. */
function findRhythm(dates: readonly Instant[]): number {
  const gaps = dates.slice(1).map((date, index) => {
    const previousDate = dates[index] ?? date;
    return daysBetween(previousDate, date);
  });
  const usualGapDays = lowerMedian(gaps.filter((gap) => gap >= leastGapDays)) ?? 0;
  return Math.max(1, Math.round(usualGapDays / averageDaysInMonth));
}

/** Whether a period has begun that the payments so far do not cover. So a late payment leaves room for the next. */
function isDue(at: Instant, paymentDates: readonly Instant[], rhythm: number): boolean {
  const first = paymentDates[0];
  const last = paymentDates.at(-1);
  if (!first || !last) return true;
  const monthsCoveredAfterFirst = (paymentDates.length - 1) * rhythm;
  const countMonthsSinceFirst = (daysLater: number) => monthOfDay(at, daysLater) - monthOfDay(first, daysLater);
  if (countMonthsSinceFirst(0) > monthsCoveredAfterFirst) return true;

  // A payment near the end of a month can be an early one for the next month. Moving both dates a week ahead shows it.
  const isEarlyPayment = countMonthsSinceFirst(earlyPayment.days) > monthsCoveredAfterFirst;
  return isEarlyPayment && daysBetween(last, at) >= earlyPayment.leastGapDays;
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
  const paymentDates: Instant[] = [];
  for (const entry of byDate) {
    if (!isDue(entry.datedAt, paymentDates, rhythm)) continue;
    series.push(entry);
    paymentDates.push(entry.datedAt);
  }
  if (paymentDates.length !== 2) return series;
  const daysSinceSecond = daysBetween(paymentDates[1] ?? latestAt, latestAt);
  const isThirdOverdue = daysSinceSecond > 31 * (rhythm + 1);
  return isThirdOverdue ? [] : series;
}
