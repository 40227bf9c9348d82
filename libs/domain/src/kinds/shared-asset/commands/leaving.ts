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
    const ended = [
      ...endedBookings(asset, enterpriseId),
      ...(asset.rules.nonMembers ? [] : endedRuns(asset, enterpriseId)),
    ];
    return ended.length > 0 ? withPromotions(asset, ended, now) : [];
  },
  // Its bookings on paper that wait for confirmation are rejected, unless non-members may book.
  rejects: ({ command }, { rules }) => !rules.nonMembers && commandsThatBook.has(command),
});

/**
 * Ends the bookings that the enterprise made as a member. If non-members may book too, it can book again at their
 * price.
 */
const endedBookings = (asset: Asset, enterprise: EnterpriseId): SharedAssetEvent[] =>
  [...asset.bookings.values()]
    .filter(({ enterpriseId, member }) => enterpriseId === enterprise && member)
    .flatMap((booking): SharedAssetEvent[] => {
      const ids = bookingIds(asset, booking);
      if (booking.status === 'WAITLISTED') return [{ type: 'WaitlistLeft', data: { ...ids, cause: 'LEFT' } }];
      return isUpcoming(booking) ? [{ type: 'BookingLapsed', data: { ...ids, cause: 'MAY_NOT_BOOK' } }] : [];
    });

/**
 * Takes the enterprise out of runs that can still be joined. In later ones, the others rely on its part of the cost.
 */
const endedRuns = ({ assetId, runs }: Asset, enterpriseId: EnterpriseId): SharedAssetEvent[] =>
  [...runs.values()]
    .filter(({ joiningClosed, participants }) => !joiningClosed && participants.has(enterpriseId))
    .map(({ runId }) => ({ type: 'RunPlaceLapsed', data: { assetId, runId, enterpriseId } }));
