// Calculates the dates of order rounds that repeat. Their schedule is called the "rhythm". Dates are counted in local
// days, so that a deadline keeps its time of day when the clocks change.
import { days, ifSet, latest, millisecondsBetween, type Instant } from '@jointly/kernel';
import { calendarLater, localTime } from '../../../parts/time-zone';

export interface RoundDates {
  readonly closesAt: Instant;
  readonly deliveryAt?: Instant;
}

/** The first dates, and how they repeat. */
interface Series extends RoundDates {
  readonly everyWeeks: number;
  readonly timeZone: string;
}

export interface Rhythm extends Series {
  readonly daysOpen: number;
  readonly clusterId?: string;
  readonly pickUp?: string;
  /** The deadlines whose weeks are skipped. */
  readonly skipped: readonly Instant[];
  /**
   * When the rhythm was set, a skip was taken back, or prices were approved. No round opens for a deadline before that.
   */
  readonly resumedAt: Instant;
  /** The round that fell due last. It waits until it is numbered or dropped. */
  readonly lastDue?: RoundDates & { readonly isWaiting: boolean };
  /** The revision of the event that changed it last. */
  readonly revision: number;
}

/** Yields, without end, the dates whose deadline is after this time. Each is counted from the first, so none drifts. */
export function* datesAfter(series: Series, after: Instant): Generator<RoundDates, never> {
  const { closesAt, deliveryAt, everyWeeks, timeZone } = series;
  const periodsPassed = Math.floor(millisecondsBetween(closesAt, after) / days(7 * everyWeeks));
  for (let count = Math.max(0, periodsPassed); ; count++) {
    const shiftByPeriods = (at: Instant) => calendarLater(at, { days: 7 * everyWeeks * count }, timeZone);
    const dates = {
      closesAt: shiftByPeriods(closesAt),
      ...ifSet({ deliveryAt: deliveryAt && shiftByPeriods(deliveryAt) }),
    };
    if (dates.closesAt > after) yield dates;
  }
}

/** Yields the dates from this time on whose rounds have not fallen due yet, including those of skipped weeks. */
export const comingDates = (rhythm: Rhythm, from: Instant) =>
  datesAfter(rhythm, latest(from, rhythm.lastDue?.closesAt ?? from));

export const calculateOpeningTime = ({ daysOpen, timeZone }: Rhythm, { closesAt }: RoundDates): Instant =>
  calendarLater(closesAt, { days: -daysOpen }, timeZone);

const toLocalDay = (at: Instant, timeZone: string) => localTime(at, timeZone).toPlainDate();

/** Whether two times are in the same local week. Weeks begin on Monday. */
export function isSameWeek(time: Instant, otherTime: Instant, timeZone: string): boolean {
  if (Math.abs(millisecondsBetween(time, otherTime)) > days(8)) return false;
  const first = toLocalDay(time, timeZone);
  const second = toLocalDay(otherTime, timeZone);
  return first.weekOfYear === second.weekOfYear;
}

/**
 * Whether the week of this deadline is skipped. A skip is for a week, so it stays if the weekday or the time changes.
 */
export const isSkipped = ({ skipped, timeZone }: Rhythm, { closesAt }: RoundDates): boolean =>
  skipped.some((at) => isSameWeek(at, closesAt, timeZone));

interface OpenedRound {
  readonly closesAt: Instant;
  /** The deadline with which it was opened. Absent if it has not been moved. */
  readonly firstClosesAt?: Instant | undefined;
}

/** Whether a round takes the place of this date: it was opened for the same week, or was moved to the same day. */
export const standsFor = (round: OpenedRound, { closesAt }: RoundDates, timeZone: string): boolean =>
  isSameWeek(round.firstClosesAt ?? round.closesAt, closesAt, timeZone) ||
  toLocalDay(round.closesAt, timeZone).equals(toLocalDay(closesAt, timeZone));

/** How many of an agreement's newest rounds are checked to find out whether a date has a round already. */
export const roundsCompared = 12;
