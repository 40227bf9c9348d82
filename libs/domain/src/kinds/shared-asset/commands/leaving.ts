// Frees the times of an enterprise that left the association. It pays no fee, and its reliability is not affected.
import type { EnterpriseId } from '@jointly/kernel';
import type { SharedAssetEvent } from '../events';
import { withPromotions } from '../rules/freeing';
import type { Asset } from '../state/asset';
import { bookingIds, isUpcoming } from '../state/bookings';
import { leaverAssetCommand } from './asset-command';

const commandsThatBook = new Set([
  'RequestBooking',
  'ConfirmBooking',
  'ChangeBooking',
  'ExtendBooking',
  'RequestRecurringBooking',
  'JoinRun',
]);

export const EndBookingsOfLeaver = leaverAssetCommand({
  type: 'EndBookingsOfLeaver',
  description: 'The system ends a former member’s bookings that have not begun, and its places in queues and runs.',
  ends: (asset, { enterpriseId, now }) => {
    // The owner of the asset keeps its bookings.
    if (asset.owner.enterpriseId === enterpriseId) return [];
    const endingEvents = [
      ...bookingEndedEvents(asset, enterpriseId),
      ...(asset.rules.nonMembers ? [] : runPlaceLapsedEvents(asset, enterpriseId)),
    ];
    return endingEvents.length > 0 ? withPromotions(asset, endingEvents, now) : [];
  },
  // A booking from the enterprise's signed paper that still waits for confirmation is rejected, unless non-members may
  // book. A paper about a booking that ends here is always rejected.
  rejects: ({ command, said, enterpriseId }, asset) =>
    (!asset.rules.nonMembers && commandsThatBook.has(command)) || endsBooking(asset, enterpriseId, said['bookingId']),
});

const endsBooking = (asset: Asset, enterpriseId: EnterpriseId, bookingId: unknown): boolean =>
  asset.owner.enterpriseId !== enterpriseId &&
  bookingEndedEvents(asset, enterpriseId).some(({ data }) => 'bookingId' in data && data.bookingId === bookingId);

/**
 * Returns the events that end the upcoming bookings and the places on the waiting list that the enterprise got as a
 * member. If non-members may book too, the enterprise can book again at their price.
 */
const bookingEndedEvents = (asset: Asset, enterprise: EnterpriseId): SharedAssetEvent[] =>
  [...asset.bookings.values()]
    .filter(({ enterpriseId, member }) => enterpriseId === enterprise && member)
    .flatMap((booking): SharedAssetEvent[] => {
      const ids = bookingIds(asset, booking);
      if (booking.status === 'WAITLISTED') return [{ type: 'WaitlistLeft', data: { ...ids, cause: 'LEFT' } }];
      return isUpcoming(booking) ? [{ type: 'BookingLapsed', data: { ...ids, cause: 'MAY_NOT_BOOK' } }] : [];
    });

/**
 * Returns the events that take the enterprise out of the runs that can still be joined. It stays in runs whose joining
 * has closed, since the other participants rely on its part of the cost.
 */
const runPlaceLapsedEvents = ({ assetId, runs }: Asset, enterpriseId: EnterpriseId): SharedAssetEvent[] =>
  [...runs.values()]
    .filter(({ joiningClosed, participants }) => !joiningClosed && participants.has(enterpriseId))
    .map(({ runId }) => ({ type: 'RunPlaceLapsed', data: { assetId, runId, enterpriseId } }));
