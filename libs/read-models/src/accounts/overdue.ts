// A bill is overdue once its due day is over in the association's time zone.
import { localTime } from '@jointly/domain';
import { earliest, instant, later, type Instant } from '@jointly/kernel';

/** A moment at which bills are judged. */
export interface DueClock {
  readonly now: Instant;
  /** What was due before this is overdue. Unlike `endOfDueDay`, one such limit serves all bills, also in SQL. */
  readonly overdueBefore: Instant;
  readonly timeZone: string;
}

export function dueClockAt(now: Instant, timeZone: string): DueClock {
  const startOfToday = instant(localTime(now, timeZone).startOfDay().epochMilliseconds);
  // A due date at midnight ends the day before.
  return { now, overdueBefore: earliest(now, later(startOfToday, 1)), timeZone };
}

/** What was due before the result is overdue by more than so many days of the calendar. */
export function overdueLongerThan(days: number, { now, timeZone }: DueClock): Instant {
  const earlierDay = instant(localTime(now, timeZone).subtract({ days }).epochMilliseconds);
  return dueClockAt(earlierDay, timeZone).overdueBefore;
}
