// Reads what occupies an asset: bookings, downtimes, maintenance and joint runs.
import { sortBy } from 'es-toolkit';
import type { Period } from '@jointly/indicators';
import { emptyCalendar, withBlock, type Calendar, type Slot } from '@jointly/domain';
import { instant, latest, orThrow, type Instant } from '@jointly/kernel';
import { parseDocument } from '../documents';
import type { Reader } from '../reader';
import type { BlockDocument } from './block-documents';
import type { BookingDocument } from './booking-documents';
import type { CalendarEntry } from './calendar-documents';
import type { sharedAssets } from './projection';

/** The asset and period for which the calendar is read. */
export interface CalendarQuestion {
  readonly asset: string;
  readonly period: Period;
  /** The length of the asset's longest booking in milliseconds. */
  readonly longestBooking: number;
  /** The current time. A downtime that should have ended by now still occupies the asset. */
  readonly now: Instant;
}

/** Everything that occupies an asset within the period, in the order of its start. */
export async function calendar(
  reader: Reader<typeof sharedAssets>,
  question: CalendarQuestion,
): Promise<CalendarEntry[]> {
  const [bookings, blocks] = await Promise.all([
    selectBookings(reader, question).select('document').execute(),
    readBlockEntries(reader, question),
  ]);
  const bookingEntries = bookings.map(parseDocument<BookingDocument>).map((booking) => ({
    ...booking,
    start: booking.takenFrom,
    end: orThrow(booking.takenUntil, 'the end of a booking in the calendar'),
  }));
  return sortBy([...bookingEntries, ...blocks], ['start']);
}

/**
 * Reads the occupied times as the domain's `Calendar`, with which free time is found. Only the needed columns of
 * bookings are read, since there may be many.
 */
export async function takenTime(reader: Reader<typeof sharedAssets>, question: CalendarQuestion): Promise<Calendar> {
  const [bookings, blocks] = await Promise.all([
    selectBookings(reader, question).select(['key', 'takenFrom', 'takenUntil', 'pieces']).execute(),
    readBlockEntries(reader, question),
  ]);
  return [
    ...bookings.map(({ key, takenFrom, takenUntil, pieces }) => ({
      id: key,
      of: 'BOOKING' as const,
      start: takenFrom as Instant,
      end: takenUntil as Instant,
      pieces: Number(pieces ?? 1),
    })),
    ...blocks,
  ].reduce(withBlock, emptyCalendar);
}

const selectBookings = (reader: Reader<typeof sharedAssets>, question: CalendarQuestion) =>
  bookingsAround(reader, question)
    .where('takenUntil', '>', question.period.from)
    .where('takenFrom', '<', question.period.until);

/**
 * Reads the downtimes, maintenance and joint runs within the period. The query finds an ongoing downtime for every
 * later period, so the last step drops it if it is expected to end before the period.
 */
async function readBlockEntries(
  reader: Reader<typeof sharedAssets>,
  question: CalendarQuestion,
): Promise<CalendarEntry[]> {
  const rows = await selectBlocks(reader, question).select('document').execute();
  return rows
    .map(parseDocument<BlockDocument>)
    .map((block) => ({ ...toCalendarEntry(block), ...occupiedSlot(block, question.now) }))
    .filter(({ end }) => end > question.period.from);
}

/**
 * Bookings that may overlap a period. An index finds them by their start, so that only those near the period are read.
 * A booking that starts after the period can overlap it too, if the asset was handed over early.
 */
export const bookingsAround = (
  reader: Reader<typeof sharedAssets>,
  { asset, period, longestBooking }: Omit<CalendarQuestion, 'now'>,
) =>
  reader
    .from('bookings', { asset })
    .where('start', '>', instant(Date.parse(period.from) - longestBooking - 1))
    .where('start', '<', instant(Date.parse(period.until) + longestBooking))
    .orderBy('start');

/** Selects the "blocks" that overlap a period: the downtimes, maintenance and joint runs that occupy the asset. */
export const selectBlocks = (
  reader: Reader<typeof sharedAssets>,
  { asset, period }: Pick<CalendarQuestion, 'asset' | 'period'>,
) => reader.from('blocks', { asset, takesTime: 1 }).where('end', '>', period.from).where('start', '<', period.until);

/**
 * Makes the calendar entry of a block, without its times. `movedAt` is the last change that viewers without a right to
 * the details may see. Everybody may see a block in full, so its `movedAt` is its last change of any kind.
 */
const toCalendarEntry = (block: BlockDocument) => ({
  id: block.id,
  of: block.of,
  title: 'title' in block ? block.title : null,
  changedAt: block.changedAt,
  movedAt: block.changedAt,
});

/**
 * Returns the time that a block occupies. An ongoing downtime lasts until its expected end, or until now if that is
 * later.
 */
export const occupiedSlot = (block: BlockDocument, now: Instant): Slot => ({
  start: block.start,
  end: block.of === 'DOWNTIME' ? (block.end ?? latest(block.expectedEndAt, now)) : block.end,
});
