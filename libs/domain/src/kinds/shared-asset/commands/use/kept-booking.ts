// A custodian can correct a wrong use by entering the right one from the logbook. Usually the wrong use is withdrawn.
// But if the entry changes only the times or meter readings of a booked use, the booking is kept and corrected. It then
// still counts for the member's reliability.
import { Decimal, latest, systemActor, type Instant, type JsonObject, type Money } from '@jointly/kernel';
import type { PersonId } from '@jointly/kernel';
import { getOrThrow } from '../../../../framework/get-or-throw';
import type { SharedAssetEvent } from '../../events';
import { stateAfter } from '../../rules/freeing';
import { quotePastUse } from '../../rules/proposed-bills';
import type { Asset, Booking } from '../../state/asset';
import { bookingIds, firstHandOver } from '../../state/bookings';
import { piecesOf } from '../../state/pieces';
import { correctedUse, useCorrectionEvents } from './use-correction';

export type EnteredUse = {
  readonly enterpriseId: string;
  readonly startsAt: Instant;
  readonly endsAt: Instant;
  readonly pieces?: number;
  readonly firstReading?: string;
  readonly lastReading?: string;
  readonly corrects?: string;
};

/**
 * Returns the booking that the entry corrects, if that booking can be kept. It can't be kept if the entry names another
 * enterprise or number of pieces, starts outside the booked time, or has meter readings that the recorded use lacks.
 */
export function findKeptBooking({ bookings }: Asset, entry: EnteredUse): Booking | undefined {
  if (entry.corrects === undefined) return undefined;
  const booking = bookings.get(entry.corrects);
  if (!booking?.usage) return undefined;
  const { returnedAt, outReadingId, inReadingId } = booking.usage;
  if (!returnedAt) return undefined;
  // A use from the logbook was never booked, so it has no booking to keep.
  if (booking.isFromLogbook) return undefined;
  if (booking.enterpriseId !== entry.enterpriseId || piecesOf(booking) !== piecesOf(entry)) return undefined;

  const isAtBookedTime = entry.startsAt >= firstHandOver(booking) && entry.startsAt < latest(booking.end, returnedAt);
  const hasRecordedReadings = outReadingId !== undefined && inReadingId !== undefined;
  const addsReadings = entry.firstReading !== undefined && !hasRecordedReadings;
  return isAtBookedTime && !addsReadings ? booking : undefined;
}

/**
 * Returns the events that correct the meter readings of the hand-over and the return, where the entry has other values.
 */
function readingEvents({ assetId, readings }: Asset, { usage }: Booking, entry: EnteredUse, correctedBy: PersonId) {
  const enteredReadings = [
    { readingId: usage?.outReadingId, reading: entry.firstReading },
    { readingId: usage?.inReadingId, reading: entry.lastReading },
  ];
  const reason = 'The use was corrected.';
  const events: SharedAssetEvent[] = [];
  for (const { readingId, reading } of enteredReadings) {
    if (!readingId || !reading) continue;
    const recordedValue = readings.find((recorded) => recorded.readingId === readingId)?.value;
    if (!recordedValue || new Decimal(recordedValue).eq(reading)) continue;
    events.push({
      type: 'MeterReadingCorrected',
      data: { assetId, readingId, was: recordedValue, reading, correctedBy, reason },
    });
  }
  return events;
}

/** Whether the entry has the same times and readings as the recorded use, so that it would correct nothing. */
export function repeatsRecord(asset: Asset, booking: Booking, entry: EnteredUse): boolean {
  const { start, end } = correctedUse(booking, { start: entry.startsAt, end: entry.endsAt });
  const isSameTime = start === booking.usage?.handedOverAt && end === booking.usage.returnedAt;
  return isSameTime && readingEvents(asset, booking, entry, systemActor).length === 0;
}

/** Returns the use that counted as booked, if a new entry has its member and its times. The entry only confirms it. */
export function findConfirmedUse(asset: Asset, entry: EnteredUse): Booking | undefined {
  if (entry.corrects !== undefined) return undefined;
  return asset.bookings.find((booking) => {
    const { enterpriseId, usage, excused } = booking;
    if (enterpriseId !== entry.enterpriseId || excused || piecesOf(booking) !== piecesOf(entry)) return false;
    return Boolean(usage?.isAsBooked && usage.returnedAt) && repeatsRecord(asset, booking, entry);
  });
}

interface EntryCommand {
  readonly data: EnteredUse;
  readonly actor: PersonId;
  readonly now: Instant;
}

/** Returns the events that correct the booking's readings and times and, if the use was billed, its bill. */
export function keptBookingEvents(
  asset: Asset,
  booking: Booking,
  { data, actor, now }: EntryCommand,
): SharedAssetEvent[] {
  const readings = readingEvents(asset, booking, data, actor);
  const times = { ...bookingIds(asset, booking), start: data.startsAt, end: data.endsAt };
  return [...readings, ...useCorrectionEvents(stateAfter(asset, readings, now), times, now)];
}

/**
 * Returns the amount that an entry from the logbook would be billed, for the person who approves it. `input` is the
 * input of `RecordPastUse`. A booking that is kept is still billed from its booked start.
 */
export function quoteEntry(asset: Asset, input: JsonObject, now: Instant, isMember = true): Money | undefined {
  const data = input as EnteredUse;
  const confirmedUse = findConfirmedUse(asset, data);
  if (confirmedUse) return confirmedUse.bill?.amount;
  const booking = findKeptBooking(asset, data);
  if (!booking) return quotePastUse(asset, input, isMember);
  const assetAfter = stateAfter(asset, keptBookingEvents(asset, booking, { data, actor: systemActor, now }), now);
  return getOrThrow(assetAfter.bookings, booking.bookingId).bill?.amount;
}
