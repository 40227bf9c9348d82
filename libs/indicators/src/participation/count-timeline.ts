import { latest, type Instant } from '@jointly/kernel';

/** Numbers whose places have a fixed meaning, which `steps.ts` gives them. The empty list stands for zeros. */
export type Counts = readonly number[];

interface CountChange {
  readonly at: Instant;
  readonly change: Counts;
}

/**
 * The changes of counts as time passes, the earliest first, such as two payments that come due in March and one in
 * April. So totals for a later time can be stored in advance.
 */
export type CountTimeline = readonly CountChange[];

/**
 * Builds the timeline of counts that change only at these moments, which must be in order. The first moment holds the
 * whole counts, and each later one the difference from the moment before.
 */
export function buildCountTimeline<Moment extends { readonly at: Instant }>(
  moments: readonly Moment[],
  calculateCounts: (moment: Moment) => Counts,
): CountTimeline {
  let previousCounts: Counts = [];
  return moments.map((moment) => {
    const counts = calculateCounts(moment);
    const change = addCounts(counts, previousCounts, -1);
    previousCounts = counts;
    return { at: moment.at, change };
  });
}

/**
 * Returns the counts at `asOf`, by adding up all changes until then. A timeline from `updatedTotal` has no counts for
 * the time before its last update, since that update merged all earlier changes into one.
 */
export function countsAt(timeline: CountTimeline, asOf: Instant): Counts {
  let counts: Counts = [];
  for (const { at, change } of timeline) if (at <= asOf) counts = addCounts(counts, change);
  return counts;
}

/**
 * Updates a sum of timelines when one of them changes from `before` to `after`: total − before + after. All changes up
 * to `asOf`, the time of the update, are merged into one. Moments at which nothing changes are dropped.
 */
export function updatedTotal(
  total: CountTimeline,
  before: CountTimeline,
  after: CountTimeline,
  asOf: Instant,
): CountTimeline {
  const sums: CountChange[] = [];
  for (const { at, change } of total) addChange(sums, latest(at, asOf), change, 1);
  for (const { at, change } of before) addChange(sums, latest(at, asOf), change, -1);
  for (const { at, change } of after) addChange(sums, latest(at, asOf), change, 1);
  return sums.filter(({ change }) => change.some((count) => count !== 0));
}

/** Adds a change at its moment, and keeps the timeline in order. */
function addChange(timeline: CountChange[], at: Instant, change: Counts, sign: 1 | -1): void {
  const place = timeline.findLastIndex((earlier) => earlier.at < at) + 1;
  const existing = timeline[place];
  if (!existing) timeline.push({ at, change: addCounts([], change, sign) });
  else if (existing.at === at) timeline[place] = { at, change: addCounts(existing.change, change, sign) };
  else timeline.splice(place, 0, { at, change: addCounts([], change, sign) });
}

/** Adds `change` to `counts`, or subtracts it if `sign` is -1. Neither list is modified. */
export function addCounts(counts: Counts, change: Counts, sign: 1 | -1 = 1): Counts {
  if (change.length === 0) return counts;
  if (sign === -1) return change.map((count, place) => (counts[place] ?? 0) - count);
  return counts.length === 0 ? change : change.map((count, place) => (counts[place] ?? 0) + count);
}
