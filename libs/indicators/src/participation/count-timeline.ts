import { orThrow, type Instant } from '@jointly/kernel';

/** Numbers by name. A missing one is 0. */
export type Counts = Readonly<Record<string, number>>;

/**
 * Counts that change as time passes, by the moment of each change. If two payments come due in March and one in April,
 * it is { March: { due: 2 }, April: { due: 1 } }. So totals for a later time can be stored in advance.
 */
export type CountTimeline = Readonly<Record<Instant, Counts>>;

const noCounts: Counts = {};

/**
 * Creates a timeline without a prototype, for speed. V8 stores such an object as a hash table. For an ordinary object,
 * it would make a hidden class for each set of moments.
 */
const emptyTimeline = () => Object.create(null) as Record<Instant, Counts>;

/**
 * Builds the timeline of counts that change only at these moments, which must be in order. The first moment holds the
 * whole counts, and each later one the difference from the moment before.
 */
export function buildCountTimeline(
  moments: Iterable<Instant>,
  calculateCounts: (asOf: Instant) => Counts,
): CountTimeline {
  const timeline = emptyTimeline();
  let previousCounts: Counts | undefined;
  for (const moment of moments) {
    const currentCounts = calculateCounts(moment);
    timeline[moment] = previousCounts ? addCounts(currentCounts, previousCounts, -1) : currentCounts;
    previousCounts = currentCounts;
  }
  return timeline;
}

/**
 * Returns the counts at `asOf`, by adding up all changes until then. A timeline from `updatedTotal` has no counts for
 * the time before its last update, since that update merged all earlier changes into one.
 */
export function countsAt(timeline: CountTimeline, asOf: Instant): Counts {
  let counts = noCounts;
  for (const moment of momentsOf(timeline)) {
    if (moment <= asOf) counts = addCounts(counts, getChange(timeline, moment));
  }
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
  const sums = emptyTimeline();
  const add = (timeline: CountTimeline, sign: 1 | -1): void => {
    for (const moment of momentsOf(timeline)) {
      const effectiveAt = moment < asOf ? asOf : moment;
      sums[effectiveAt] = addCounts(sums[effectiveAt] ?? noCounts, getChange(timeline, moment), sign);
    }
  };
  add(total, 1);
  add(before, -1);
  add(after, 1);
  return dropEmptyChanges(sums);
}

/** Leaves out the moments at which no count changes, and sorts the others. */
function dropEmptyChanges(timeline: CountTimeline): CountTimeline {
  const nonEmptyChanges = emptyTimeline();
  for (const moment of momentsOf(timeline).sort()) {
    const change = getChange(timeline, moment);
    if (Object.values(change).some((count) => count !== 0)) nonEmptyChanges[moment] = change;
  }
  return nonEmptyChanges;
}

export const momentsOf = (timeline: CountTimeline): Instant[] => Object.keys(timeline) as Instant[];

/** Returns the change at one of the timeline's own moments. */
export const getChange = (timeline: CountTimeline, moment: Instant): Counts =>
  orThrow(timeline[moment], 'the change at a moment of the timeline');

/** Adds `change` to `counts`, or subtracts it if `sign` is -1. Neither object is modified. */
export function addCounts(counts: Counts, change: Counts, sign: 1 | -1 = 1): Counts {
  if (counts === noCounts && sign === 1) return change;
  const sum: Record<string, number> = { ...counts };
  for (const name in change) sum[name] = (sum[name] ?? 0) + sign * orThrow(change[name], 'a count');
  return sum;
}
