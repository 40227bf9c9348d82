// The periods after which somebody reports the figure of a target.
import { calendarLater, localTime } from '@jointly/domain';
import { earliest, type Instant } from '@jointly/kernel';
import type { ClusterDocument } from '@jointly/read-models';

const monthsPerPeriod = { MONTH: 1, QUARTER: 3, HALF_YEAR: 6, YEAR: 12 } as const;

export type Plan = ClusterDocument['plans'][number];

export interface Now {
  readonly at: Instant;
  readonly timeZone: string;
}

/**
 * Finds the last reporting period that has ended. Periods follow each other from the start of
 * the plan. Returns undefined if the first period has not ended yet.
 */
export function findLastPeriod({ startsAt, endsAt }: Plan, every: keyof typeof monthsPerPeriod, { at, timeZone }: Now) {
  const months = monthsPerPeriod[every];
  const end = earliest(endsAt, at);
  const localStart = localTime(startsAt, timeZone);
  const localEnd = localTime(end, timeZone);
  const endOfPeriod = (periods: number) => calendarLater(startsAt, { months: periods * months }, timeZone);
  const elapsedMonths = (localEnd.year - localStart.year) * 12 + localEnd.month - localStart.month;
  const periodsByMonths = Math.floor(elapsedMonths / months);
  // Counting whole months ignores the day, so the last of these periods may not be over yet.
  const finishedPeriods = endOfPeriod(periodsByMonths) > end ? periodsByMonths - 1 : periodsByMonths;
  return finishedPeriods > 0
    ? { from: endOfPeriod(finishedPeriods - 1), until: endOfPeriod(finishedPeriods) }
    : undefined;
}
