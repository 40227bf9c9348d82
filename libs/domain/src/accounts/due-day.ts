// A bill is due on a day of the association's calendar, whatever time of day its `dueAt` has.
import { daysBefore, instant, type DomainEvent, type Instant } from '@jointly/kernel';
import { localTime } from '../parts/time-zone';

const quarterHourMs = 15 * 60_000;
const mostRemembered = 10_000;

/** Calendar arithmetic is slow. Local days begin on a quarter of an hour, so one result serves a whole quarter. */
const lastMoments = new Map<string, Instant>();

/** @param time in milliseconds since 1970 */
function findLastMomentOfDay(time: number, timeZone: string): Instant {
  const key = `${timeZone} ${Math.floor(time / quarterHourMs)}`;
  const remembered = lastMoments.get(key);
  if (remembered) return remembered;
  const nextDay = localTime(instant(time), timeZone).toPlainDate().add({ days: 1 });
  const lastMoment = instant(nextDay.toZonedDateTime(timeZone).epochMilliseconds - 1);
  if (lastMoments.size >= mostRemembered) lastMoments.clear();
  lastMoments.set(key, lastMoment);
  return lastMoment;
}

/**
 * Returns the last moment at which a payment is on time. A due date at local midnight ends the day before, because
 * forms store a deadline as the first moment after its day.
 */
export function endOfDueDay(dueAt: Instant, timeZone: string): Instant {
  return findLastMomentOfDay(Date.parse(dueAt) - 1, timeZone);
}

/** Finds noon of this time's day. Counting days up to noon is safe, because a change of the clocks is only an hour. */
export const findMidday = (at: Instant, timeZone: string): Instant =>
  daysBefore(findLastMomentOfDay(Date.parse(at), timeZone), 0.5);

/** The earliest due date that is not overdue at this time. Midnight itself belongs to the day before. */
export const startOfDueDay = (at: Instant, timeZone: string): Instant =>
  instant(localTime(at, timeZone).startOfDay().epochMilliseconds + 1);

/** The association's time zone, if this event is its founding. The zone never changes. */
export const findTimeZone = ({ type, data }: DomainEvent): string | undefined =>
  type === 'AssociationFounded' ? (data['timeZone'] as string) : undefined;
