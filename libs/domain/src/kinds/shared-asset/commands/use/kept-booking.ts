// An entry that corrects only the times or readings of a booked use keeps the booking, and with it the member's record.
import { Decimal, latest, systemActor, type Instant, type JsonObject, type Money } from '@jointly/kernel';
import type { PersonId } from '@jointly/kernel';
import { getOrThrow } from '../../../../framework/get-or-throw';
import type { SharedAssetEvent } from '../../events';
import { stateAfter } from '../../rules/freeing';
import { quotePastUse } from '../../rules/proposed-bills';
import type { Asset, Booking } from '../../state/asset';
import { bookingIds, firstHandOver } from '../../state/bookings';
import { correctedUse, useCorrectionEvents } from './use-correction';

interface EnteredUse {
  readonly enterpriseId: string;
  readonly startsAt: Instant;
  readonly endsAt: Instant;
  readonly firstReading?: string;
  readonly lastReading?: string;
  readonly corrects?: string;
}

/**
 * Finds the booked use that the entry corrects and keeps. There is none if the entry is of another member or another
 * day, or has readings that the use was recorded without.
 */
export function findKeptBooking({ bookings }: Asset, entry: EnteredUse): Booking | undefined {
  const booking = bookings.get(entry.corrects ?? '');
  const { returnedAt, outReadingId, inReadingId } = booking?.usage ?? {};
  if (!booking || !returnedAt || booking.isFromLogbook || booking.enterpriseId !== entry.enterpriseId) return undefined;
  const isAtBookedTime = entry.startsAt >= firstHandOver(booking) && entry.startsAt < latest(booking.end, returnedAt);
  const addsReadings = entry.firstReading !== undefined && !(outReadingId && inReadingId);
  return isAtBookedTime && !addsReadings ? booking : undefined;
}

/** Corrects the readings at the hand-over and at the return, where the entry has other values. */
function readingEvents({ assetId, readings }: Asset, { usage }: Booking, entry: EnteredUse, correctedBy: PersonId) {
  const enteredReadings = [
    { readingId: usage?.outReadingId, reading: entry.firstReading },
    { readingId: usage?.inReadingId, reading: entry.lastReading },
  ];
  const reason = 'The use was corrected.';
  const events: SharedAssetEvent[] = [];
  for (const { readingId, reading } of enteredReadings) {
    if (!readingId || !reading) continue;
    const was = readings.find((recorded) => recorded.readingId === readingId)?.value;
    if (!was || new Decimal(was).eq(reading)) continue;
    events.push({ type: 'MeterReadingCorrected', data: { assetId, readingId, was, reading, correctedBy, reason } });
  }
  return events;
}

/** Whether the entry has the recorded times and readings. */
export function repeatsRecord(asset: Asset, booking: Booking, entry: EnteredUse): boolean {
  const { start, end } = correctedUse(booking, { start: entry.startsAt, end: entry.endsAt });
  const isSameTime = start === booking.usage?.handedOverAt && end === booking.usage.returnedAt;
  return isSameTime && readingEvents(asset, booking, entry, systemActor).length === 0;
}

interface EntryCommand {
  readonly data: EnteredUse;
  readonly actor: PersonId;
  readonly now: Instant;
}

/** The right readings, the right times and, if the use was billed, the new bill. */
export function keptBookingEvents(
  asset: Asset,
  booking: Booking,
  { data, actor, now }: EntryCommand,
): SharedAssetEvent[] {
  const readings = readingEvents(asset, booking, data, actor);
  const times = { ...bookingIds(asset, booking), start: data.startsAt, end: data.endsAt };
  return [...readings, ...useCorrectionEvents(stateAfter(asset, readings, now), times, now)];
}

/** The bill that an entry leads to. A booked use is still billed from its booked start. */
export function quoteEntry(asset: Asset, paper: JsonObject, now: Instant, isMember = true): Money | undefined {
  const data = paper as unknown as EnteredUse;
  const booking = findKeptBooking(asset, data);
  if (!booking) return quotePastUse(asset, paper, isMember);
  const after = stateAfter(asset, keptBookingEvents(asset, booking, { data, actor: systemActor, now }), now);
  return getOrThrow(after.bookings, booking.bookingId).bill?.amount;
}
