// Adds and subtracts periods of time.
import { sortBy, sumBy } from 'es-toolkit';
import { Decimal, earliest, latest, millisecondsBetween, type Instant } from '@jointly/kernel';
import type { Period } from '../participation/membership';

/** Periods in order that neither overlap nor touch. Hours are counted in this form, so that none is counted twice. */
export type Spans = readonly Period[];

/** Sorts periods and merges those that overlap or touch. Periods without length are dropped. */
export function mergePeriods(periods: readonly Period[]): Spans {
  const spans: Period[] = [];
  const lasting = periods.filter(({ from, until }) => from < until);
  for (const next of sortBy(lasting, ['from'])) {
    const last = spans.at(-1);
    if (!last || last.until < next.from) spans.push(next);
    else spans[spans.length - 1] = { from: last.from, until: latest(last.until, next.until) };
  }
  return spans;
}

/** The time that both contain. */
export function intersection(a: Spans, b: Spans): Spans {
  const found: Period[] = [];
  for (let i = 0, j = 0; i < a.length && j < b.length;) {
    const one = a[i]!;
    const other = b[j]!;
    const both = { from: latest(one.from, other.from), until: earliest(one.until, other.until) };
    if (both.from < both.until) found.push(both);
    if (one.until < other.until) i++;
    else j++;
  }
  return found;
}

/** The time that the first contains and the second does not. */
export const difference = (a: Spans, b: Spans): Spans => intersection(a, gapsIn(b));

function gapsIn(spans: Spans): Spans {
  // A gap runs from the end of one span to the start of the next.
  const ends = [firstInstant, ...spans.map(({ until }) => until)];
  const starts = [...spans.map(({ from }) => from), lastInstant];
  return ends.map((from, i) => ({ from, until: starts[i]! }));
}

const firstInstant = '0000-01-01T00:00:00.000Z' as Instant;
const lastInstant = '9999-12-31T23:59:59.999Z' as Instant;

/** The exact number of hours. */
export const hoursOf = (spans: Spans): Decimal =>
  new Decimal(sumBy(spans, ({ from, until }) => millisecondsBetween(from, until))).div(3_600_000);
