// Days and weeks of deadlines in the association's time zone, where a day can have 23 or 25 hours.
import {
  days,
  daysAfter,
  daysBefore,
  earliest,
  later,
  latest,
  millisecondsBetween,
  type Instant,
} from '@jointly/kernel';
import type { Amount } from './amount';

export interface Calendar {
  /** The last moment at which a payment with this due date is on time. That is the midnight which ends the due day. */
  readonly lateAfter: (dueAt: Instant) => Instant;
}

const daysInWeek = 7;
/** Days are counted to noon, so that a change of the clocks can't lead into another day. */
const halfDay = 0.5;

/** A deadline at midnight ends the day before. The added millisecond keeps an event at midnight in its own day. */
export const findEndOfDay = (at: Instant, calendar: Calendar): Instant => calendar.lateAfter(later(at, 1));

/** Finds the end of the seventh day after this moment. */
export const findEndOfWeek = (at: Instant, calendar: Calendar): Instant =>
  calendar.lateAfter(daysAfter(findEndOfDay(at, calendar), daysInWeek - halfDay));

export const findWeekBefore = (deadline: Instant, calendar: Calendar): Instant =>
  calendar.lateAfter(daysAfter(deadline, -daysInWeek - halfDay));

/**
 * Days late are counted in steps of 24 hours from `lateAfter`. If the clocks changed before the payment, this moves
 * `lateAfter` by up to that hour. A bill due on 20 March and paid at 00:00 on 5 April is then 16 days late, and not 15.
 * @param until for an open amount, the time up to which its days are counted
 */
export function withCalendarDays(amount: Amount, calendar: Calendar, until = amount.settledAt): Amount {
  const { lateAfter } = amount;
  if (!until || until <= lateAfter) return amount;
  const daysLate = Math.round(millisecondsBetween(lateAfter, findEndOfDay(until, calendar)) / days(1));
  // Each deadline from `first` to `last` gives `daysLate`. One outside that range is moved to its nearer end.
  const first = daysBefore(until, daysLate);
  const last = later(first, days(1) - 1);
  return { ...amount, lateAfter: earliest(latest(first, lateAfter), last) };
}
