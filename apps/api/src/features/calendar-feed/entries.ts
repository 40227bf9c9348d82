// Makes the entries of a calendar feed.
import type { Translate } from '@jointly/languages';
import type { CalendarEntry } from '@jointly/read-models';
import { instant, later, latest, type Instant } from '@jointly/kernel';
import type { FeedEvent } from './ics';

type Status = NonNullable<CalendarEntry['status']>;

const tentative: readonly Status[] = ['REQUESTED', 'HELD'];
const confirmed: readonly Status[] = ['CONFIRMED', 'IN_USE', 'RETURNED', 'BILLED'];

/** A booking that did not take place is sent as cancelled. Otherwise calendar programs would continue to show it. */
function toFeedStatus(status: CalendarEntry['status']): FeedEvent['status'] {
  if (status && tentative.includes(status)) return 'TENTATIVE';
  if (status && confirmed.includes(status)) return 'CONFIRMED';
  return 'CANCELLED';
}

/** The entry for a booking that the reader may see. */
export const bookingEntry = (
  { id, status, changedAt, start, end }: Omit<CalendarEntry, 'enterpriseName'>,
  summary: string,
): FeedEvent => ({
  id,
  summary,
  status: toFeedStatus(status),
  changedAt,
  start,
  end,
});

/**
 * Others' bookings show only that the time is taken. So the entry changes only when the booking is moved, and not with
 * its status.
 */
export const takenEntry = (
  id: string,
  { movedAt: changedAt, start, end }: Pick<CalendarEntry, 'movedAt' | 'start' | 'end'>,
  t: Translate,
): FeedEvent => ({ id, summary: t('calendar.taken'), status: 'CONFIRMED', changedAt, start, end });

const hour = 3_600_000;

/**
 * The entry for a downtime or maintenance. A downtime that should be over ends at the next full hour, so that the entry
 * changes once an hour and not with every look.
 */
export function blockEntry({ id, of: kind, title, ...entry }: CalendarEntry, now: Instant, t: Translate): FeedEvent {
  const lastHour = instant(Math.floor(Date.parse(now) / hour) * hour);
  // The calendar lets an overdue downtime end at the present moment.
  const isOverdue = kind === 'DOWNTIME' && entry.end === now;
  return {
    id,
    summary: title ?? t(kind === 'DOWNTIME' ? 'calendar.outOfService' : 'calendar.maintenance'),
    status: 'CONFIRMED',
    start: entry.start,
    end: isOverdue ? later(lastHour, hour) : entry.end,
    changedAt: isOverdue ? latest(entry.changedAt, lastHour) : entry.changedAt,
  };
}
