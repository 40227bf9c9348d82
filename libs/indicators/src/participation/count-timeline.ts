import type { Instant } from '@jointly/kernel';

/** Numbers by name. A missing one is 0. */
export type Counts = Readonly<Record<string, number>>;

/**
 * Counts that change as time passes, by the moment of each change. If two payments come due in March and one in April,
 * it is { March: { due: 2 }, April: { due: 1 } }. So totals for a later time can be stored in advance.
 */
export type CountTimeline = Readonly<Record<Instant, Counts>>;

/** Without a prototype, V8 keeps an object as a table. Otherwise it would make a hidden class for each set of moments. */
const emptyTimeline = () => Object.create(null) as Record<Instant, Counts>;

/** The timeline of counts that change only at these moments, which must be in order. */
export function timelineOf(moments: Iterable<Instant>, countsAt: (asOf: Instant) => Counts): CountTimeline {
  const timeline = emptyTimeline();
  let previous: Counts | undefined;
  for (const moment of moments) {
    const next = countsAt(moment);
    timeline[moment] = previous ? addCounts(next, previous, -1) : next;
    previous = next;
  }
  return timeline;
}

/**
 * The counts at a moment. A total that `updatedTotal` made has no counts for the time before its `asOf`, since it keeps
 * all earlier changes as one.
 */
export const countsAt = (timeline: CountTimeline, asOf: Instant): Counts =>
  momentsOf(timeline).reduce((sum, moment) => (moment <= asOf ? addCounts(sum, timeline[moment]!) : sum), noCounts);

/** The total after one part of it has changed at `asOf`. What changed earlier is kept as one change. */
export function updatedTotal(
  total: CountTimeline,
  before: CountTimeline,
  after: CountTimeline,
  asOf: Instant,
): CountTimeline {
  const sums = emptyTimeline();
  const add = (timeline: CountTimeline, sign: 1 | -1): void => {
    for (const moment of momentsOf(timeline)) {
      const at = moment < asOf ? asOf : moment;
      sums[at] = addCounts(sums[at] ?? noCounts, timeline[moment]!, sign);
    }
  };
  add(total, 1);
  add(before, -1);
  add(after, 1);
  const changing = emptyTimeline();
  for (const at of momentsOf(sums).sort())
    if (Object.values(sums[at]!).some((count) => count !== 0)) changing[at] = sums[at]!;
  return changing;
}

export const momentsOf = (timeline: CountTimeline): Instant[] => Object.keys(timeline) as Instant[];

const noCounts: Counts = {};

/** Adds `b` to `a`, or subtracts it if `sign` is -1. */
export function addCounts(a: Counts, b: Counts, sign: 1 | -1 = 1): Counts {
  if (a === noCounts && sign === 1) return b;
  const sum: Record<string, number> = { ...a };
  for (const name in b) sum[name] = (sum[name] ?? 0) + sign * b[name]!;
  return sum;
}
