import { blocksWithin, type Asset } from '@jointly/domain';
import { idsOf, type RecordedEvent } from '@jointly/kernel';

/** Checks that no two parties have an asset at the same time. `stateAfter` is the asset's state after the event. */
export function bookings({ stream, type, data }: RecordedEvent, stateAfter: unknown): readonly string[] {
  if (!stream.startsWith('sharedAsset-') || typeof data['bookingId'] !== 'string') return [];
  const asset = stateAfter as Asset;
  const booking = asset.bookings.get(data['bookingId']);
  if (!booking) return [];
  // The calendar has a block for everything that occupies the asset. A booking that was given up has none.
  const blocks = blocksWithin(asset.calendar, booking);
  // A booking is not displaced by a downtime that its own people reported. Releasing a part of the booking during that
  // downtime is therefore no overlap. Nor is a breakdown during a use.
  const mayOverlapDowntime = type === 'BookingReleased' || Boolean(booking.usage);
  const takenTimes = blocks.filter((block) => block.of !== 'DOWNTIME' || !mayOverlapDowntime);
  const others = takenTimes.filter(({ id }) => id !== data['bookingId']);
  const occupiesAsset = takenTimes.length > others.length;
  return occupiesAsset && others.length > 0 ? [`it overlaps with ${idsOf(others).join(' and ')}`] : [];
}
