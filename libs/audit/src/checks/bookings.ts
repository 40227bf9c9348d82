import { blocksWithin, type Asset } from '@jointly/domain';
import { idsOf, type RecordedEvent } from '@jointly/kernel';

/** Checks that no two parties have an asset at the same time. `stateAfter` is the asset's state after the event. */
export function bookings({ stream, type, data }: RecordedEvent, stateAfter: unknown): readonly string[] {
  if (!stream.startsWith('sharedAsset-') || typeof data['bookingId'] !== 'string') return [];
  const asset = stateAfter as Asset;
  const booking = asset.bookings.get(data['bookingId']);
  if (!booking) return [];
  // The calendar has a block for everything that occupies the asset. These are the blocks in the booking's time. They
  // include the booking's own block, unless the booking was given up.
  const blocks = blocksWithin(asset.calendar, booking);
  // A booking may overlap with a downtime in two cases. The booking's own enterprise reported the downtime, so the
  // booking stayed, and a part of it is released later. Or the asset broke down while it was in use.
  const mayOverlapDowntime = type === 'BookingReleased' || Boolean(booking.usage);
  const takenTimes = blocks.filter((block) => block.of !== 'DOWNTIME' || !mayOverlapDowntime);
  const otherBlocks = takenTimes.filter(({ id }) => id !== data['bookingId']);
  const occupiesAsset = takenTimes.length > otherBlocks.length;
  return occupiesAsset && otherBlocks.length > 0 ? [`it overlaps with ${idsOf(otherBlocks).join(' and ')}`] : [];
}
