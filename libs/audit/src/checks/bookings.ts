import {
  blocksWithin,
  countNeededPieces,
  areTooFewLeft,
  piecesOf,
  wasHeldByOthers,
  type Asset,
  type Booking,
} from '@jointly/domain';
import { idsOf, later, type RecordedEvent } from '@jointly/kernel';

/** Checks that no more pieces of an asset are booked or out than exist. `stateAfter` is its state after the event. */
export function bookings(event: RecordedEvent, stateAfter: unknown): readonly string[] {
  const { stream, type, data, recordedAt } = event;
  if (!stream.startsWith('sharedAsset-')) return [];
  const asset = stateAfter as Asset;
  const isLowered = type === 'AccessRulesChanged' && asset.formerPieces?.at(-1)?.until === recordedAt;
  if (isLowered && countNeededPieces(asset, recordedAt) > piecesOf(asset.rules))
    return ['it leaves fewer pieces than are booked or out'];
  const booking = typeof data['bookingId'] === 'string' ? asset.bookings.get(data['bookingId']) : undefined;
  return booking ? [...calendarFaults(asset, booking, type), ...useFaults(asset, booking, event)] : [];
}

function calendarFaults(asset: Asset, booking: Booking, type: string): string[] {
  // The calendar has a block for everything that occupies the asset. A booking that was given up has none.
  const ownBlock = blocksWithin(asset.calendar, booking).find(({ id }) => id === booking.bookingId);
  if (!ownBlock) return [];
  // A booking may overlap with a downtime in two cases. The booking's own enterprise reported the downtime, so the
  // booking stayed, and a part of it is released later. Or the asset broke down while it was in use.
  const mayOverlapDowntime = type === 'BookingReleased' || Boolean(booking.usage);
  const others = blocksWithin(asset.calendar, ownBlock).filter(
    (block) => block.id !== booking.bookingId && (block.of !== 'DOWNTIME' || !mayOverlapDowntime),
  );
  if (!areTooFewLeft(asset, ownBlock, others)) return [];
  return [others.length > 0 ? `it overlaps with ${idsOf(others).join(' and ')}` : 'it takes more pieces than exist'];
}

const eventsWithTimesOfUse = /^(AssetHandedOver|AssetReturned|UseEntered|UseCorrected)/;

/** Pieces can be out for longer than they were booked. A use as booked is only assumed, and the calendar covers it. */
function useFaults(asset: Asset, booking: Booking, { type, data }: RecordedEvent): string[] {
  if (!booking.pieces || !booking.usage || data['isAsBooked'] || !eventsWithTimesOfUse.test(type)) return [];
  const { handedOverAt: start, returnedAt: end } = booking.usage;
  const time = end ? { start, end } : { start, end: later(start, 1) };
  return wasHeldByOthers(asset, booking, time) ? ['more pieces were out than exist'] : [];
}
