// Makes the entries of a calendar feed.
import type { Translate } from '@jointly/languages';
import type { CalendarEntry } from '@jointly/read-models';
import { instant, later, latest, type Instant } from '@jointly/kernel';
import type { FeedEvent } from './ics';

type Status = NonNullable<CalendarEntry['status']>;

const tentativeStatuses: readonly Status[] = ['REQUESTED', 'HELD'];
const confirmedStatuses: readonly Status[] = ['CONFIRMED', 'IN_USE', 'RETURNED', 'BILLED'];

/** A booking that did not take place is sent as cancelled. Otherwise calendar programs would continue to show it. */
function toFeedStatus(status: CalendarEntry['status']): FeedEvent['status'] {
  if (status && tentativeStatuses.includes(status)) return 'TENTATIVE';
  if (status && confirmedStatuses.includes(status)) return 'CONFIRMED';
  return 'CANCELLED';
}

/** The entry for a booking that the reader may see. */
export const bookingEntry = (
  { id, status, changedAt, start, end, pieces }: Omit<CalendarEntry, 'enterpriseName'>,
  summary: string,
): FeedEvent => ({
  id,
  summary: pieces ? `${summary} (${pieces})` : summary,
  status: toFeedStatus(status),
  changedAt,
  start,
  end,
});

/**
 * The entry for another member's booking, which shows only that the time is taken. The entry changes only when the
 * booking is moved, and not when the booking's status changes.
 */
export const takenEntry = (
  id: string,
  { movedAt: changedAt, start, end, pieces }: Pick<CalendarEntry, 'movedAt' | 'start' | 'end' | 'pieces'>,
  t: Translate,
): FeedEvent => ({
  id,
  summary: t(pieces ? 'calendar.someTaken' : 'calendar.taken'),
  status: 'CONFIRMED',
  changedAt,
  start,
  end,
});

const hourInMs = 3_600_000;

/**
 * The entry for a downtime or maintenance. An overdue downtime is shown as ending at the next full hour, so that its
 * entry changes once an hour and not each time that the feed is read.
 */
export function blockEntry({ id, of: kind, title, ...entry }: CalendarEntry, now: Instant, t: Translate): FeedEvent {
  const lastFullHour = instant(Math.floor(Date.parse(now) / hourInMs) * hourInMs);
  // The calendar lets an overdue downtime end at the present moment.
  const isOverdue = kind === 'DOWNTIME' && entry.end === now;
  return {
    id,
    summary: title ?? t(kind === 'DOWNTIME' ? 'calendar.outOfService' : 'calendar.maintenance'),
    status: 'CONFIRMED',
    start: entry.start,
    end: isOverdue ? later(lastFullHour, hourInMs) : entry.end,
    changedAt: isOverdue ? latest(entry.changedAt, lastFullHour) : entry.changedAt,
  };
}
