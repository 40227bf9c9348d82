// Adds and subtracts periods of time.
import { sortBy, sumBy } from 'es-toolkit';
import { Decimal, earliest, latest, millisecondsBetween, type Instant } from '@jointly/kernel';
import type { Period } from '../participation/membership';

/** Periods in order that neither overlap nor touch. Hours are counted in this form, so that none is counted twice. */
export type Spans = readonly Period[];

/** Sorts periods and merges those that overlap or touch. Periods without length are dropped. */
export function mergePeriods(periods: readonly Period[]): Spans {
  const spans: Period[] = [];
  const nonEmptyPeriods = periods.filter(({ from, until }) => from < until);
  for (const next of sortBy(nonEmptyPeriods, ['from'])) {
    const last = spans.at(-1);
    if (!last || last.until < next.from) spans.push(next);
    else spans[spans.length - 1] = { from: last.from, until: latest(last.until, next.until) };
  }
  return spans;
}

/** Returns the time that both lists of spans contain. */
export function intersection(left: Spans, right: Spans): Spans {
  const overlaps: Period[] = [];
  let leftIndex = 0;
  let rightIndex = 0;
  for (;;) {
    const leftSpan = left[leftIndex];
    const rightSpan = right[rightIndex];
    if (!leftSpan || !rightSpan) return overlaps;
    const overlap = { from: latest(leftSpan.from, rightSpan.from), until: earliest(leftSpan.until, rightSpan.until) };
    if (overlap.from < overlap.until) overlaps.push(overlap);
    // The span that ends first can overlap with nothing further.
    if (leftSpan.until < rightSpan.until) leftIndex++;
    else rightIndex++;
  }
}

/** Returns the time that `spans` contains and `removed` does not. */
export const difference = (spans: Spans, removed: Spans): Spans => intersection(spans, findGaps(removed));

/** Returns all time before, between and after the spans. */
function findGaps(spans: Spans): Spans {
  const gaps: Period[] = [];
  let gapStart = firstInstant;
  for (const span of spans) {
    gaps.push({ from: gapStart, until: span.from });
    gapStart = span.until;
  }
  gaps.push({ from: gapStart, until: lastInstant });
  return gaps;
}

const millisecondsPerHour = 3_600_000;
const firstInstant = '0000-01-01T00:00:00.000Z' as Instant;
const lastInstant = '9999-12-31T23:59:59.999Z' as Instant;

/** The exact number of hours. */
export const countHours = (spans: Spans): Decimal =>
  new Decimal(sumBy(spans, ({ from, until }) => millisecondsBetween(from, until))).div(millisecondsPerHour);
