// Whether an enterprise can wait for a time that is taken.
import type { Command, EnterpriseId, Refusal } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import { refusal } from '../refusals';
import type { Demand } from '../events/schemas';
import type { Asset } from '../state/asset';
import { isUpcoming } from '../state/bookings';
import { overlap } from '../state/calendar';
import { hasPieces } from '../state/pieces';
import { isOutOfService } from './free-times';
import { boundsRefusal, unavailableRefusal } from './slots';
import type { ByEnterprise } from '../../../framework/lookups';

/** The most places on an asset's waiting list, since all of them may be promoted or removed in one append. */
const maxPlaces = 100;

/** The most places of one enterprise, so that none fills the list. */
const maxPlacesPerEnterprise = 20;

type WaitlistRequest = Pick<Command<Demand & ByEnterprise>, 'data' | 'now'>;

/** The refusal if an enterprise can't wait for this time. */
export function waitingRefusal(asset: Asset, { data, now }: WaitlistRequest): Refusal | undefined {
  // `boundsRefusal` checks the opening hours, the length of the booking, and how far ahead it is.
  const timeRefusal = overlapRefusal(asset, data) ?? boundsRefusal(asset, data, now);
  if (timeRefusal) return timeRefusal;
  // Maintenance that is due prevents waiting. A downtime without a known end does not.
  const maintenanceRefusal = isOutOfService(asset, now) ? undefined : unavailableRefusal(asset, now);
  return maintenanceRefusal ?? fullRefusal(asset, data.enterpriseId);
}

/** An enterprise can't wait twice for the same time, or for a single piece that it has booked. */
function overlapRefusal(asset: Asset, data: WaitlistRequest['data']): Refusal | undefined {
  const overlappingBooking = asset.bookings.find((booking) => {
    if (booking.enterpriseId !== data.enterpriseId) return false;
    const isBookedOrWaiting = (isUpcoming(booking) && !hasPieces(asset)) || booking.status === 'WAITLISTED';
    return isBookedOrWaiting && overlap(booking, data);
  });
  if (!overlappingBooking) return undefined;
  return overlappingBooking.status === 'WAITLISTED' ? refusal('ALREADY_WAITING') : refusal('ALREADY_BOOKED');
}

function fullRefusal({ waitlist, bookings }: Asset, enterprise: EnterpriseId): Refusal | undefined {
  const placesTaken = waitlist.count((bookingId) => getOrThrow(bookings, bookingId).enterpriseId === enterprise);
  if (placesTaken >= maxPlacesPerEnterprise)
    return refusal('WAITLIST_FULL', { taken: maxPlacesPerEnterprise, by: 'by this enterprise', field: 'enterpriseId' });
  return waitlist.size < maxPlaces
    ? undefined
    : refusal('WAITLIST_FULL', { taken: maxPlaces, by: 'in all', field: 'assetId' });
}
