// Writes a calendar in the format that calendar programs read.
import { millisecondsBetween, oneLine, type AssociationId, type Instant } from '@jointly/kernel';
import { escape, ICalCalendar, ICalEventStatus, ICalEventTransparency } from 'ical-generator';

/** What a calendar program shows as one entry. */
export interface FeedEvent {
  /** Stays the same when the entry changes. */
  readonly id: string;
  readonly summary: string;
  readonly start: Instant;
  readonly end: Instant;
  readonly status: 'TENTATIVE' | 'CONFIRMED' | 'CANCELLED';
  /** When it last changed. */
  readonly changedAt: Instant;
}

export interface Feed {
  readonly association: AssociationId;
  readonly name: string;
  readonly events: readonly FeedEvent[];
}

/** The seconds after which a program should read the feed again. */
const refreshSeconds = 900;

/** The time from which the sequence numbers of entries are counted. */
const sequenceStartsAt = '2020-01-01T00:00:00Z';

/** A calendar without any component is not valid, so an empty one contains this. */
const placeholderComponent = [
  'BEGIN:VTIMEZONE',
  'TZID:UTC',
  'BEGIN:STANDARD',
  'DTSTART:19700101T000000',
  'TZOFFSETFROM:+0000',
  'TZOFFSETTO:+0000',
  'END:STANDARD',
  'END:VTIMEZONE',
  '',
].join('\r\n');

/** Writes the calendar by RFC 5545, in UTC. The same entries give the same bytes. */
export function writeCalendar({ association, name, events }: Feed): string {
  const calendar = new ICalCalendar({
    prodId: { company: 'Jointly', product: 'Jointly', language: 'EN' },
    name: escape(oneLine(name), false),
    ttl: refreshSeconds,
  });
  for (const { id, summary, start, end, status, changedAt } of events)
    calendar.createEvent({
      id: `${id}@${association}.jointly`,
      summary: oneLine(summary),
      start: new Date(start),
      end: new Date(end),
      status: ICalEventStatus[status],
      transparency: status === 'CANCELLED' ? ICalEventTransparency.TRANSPARENT : ICalEventTransparency.OPAQUE,
      // This number has to rise with every change. It is computed from the time, since changes are not counted.
      sequence: Math.floor(millisecondsBetween(sequenceStartsAt, changedAt) / 1_000),
      stamp: new Date(changedAt),
      lastModified: new Date(changedAt),
    });
  const text = `${calendar.toString()}\r\n`;
  return events.length > 0 ? text : text.replace('END:VCALENDAR', `${placeholderComponent}END:VCALENDAR`);
}
