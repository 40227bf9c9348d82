// An enterprise shortens a booking.
import { accept, ifSet, type Command } from '@jointly/kernel';
import type { MemberLookups } from '../../../../authority';
import { getOrThrow } from '../../../../framework/get-or-throw';
import type { SharedAssetEvent } from '../../events';
import { bookingIdField, type Slot } from '../../events/schemas';
import { refusal } from '../../refusals';
import { isOwnBooking, onBooking, type AssetRule, type OfBooking } from '../../rules/asset';
import { bookingTerms, mayBook, type BookingRequest } from '../../rules/booking-terms';
import { withPromotions } from '../../rules/freeing';
import { partRefusal } from '../../rules/slots';
import type { Asset, Booking } from '../../state/asset';
import { isUpcoming, bookingIds } from '../../state/bookings';
import { newBookingId, slotOf, requestFields } from './booking';
import { memberAssetCommand } from '../asset-command';
import { released } from './release';

const isBooked = onBooking((booking) => {
  if (booking.status === 'WAITLISTED') return refusal('ALREADY_WAITING');
  return isUpcoming(booking) ? undefined : refusal('NOT_RELEASABLE');
});

const isShorterPart: AssetRule<Slot & OfBooking> = (asset, { data, now }) =>
  partRefusal(asset, getOrThrow(asset.bookings, data.bookingId), data, now);

/**
 * The booking is released by the usual rules, and a new one replaces it before the rest of the time is offered to those
 * who wait. So nobody else can get the part that the enterprise keeps.
 */
export const ChangeBooking = memberAssetCommand({
  type: 'ChangeBooking',
  description:
    'An enterprise keeps a shorter part of the time that it booked, and gives back the rest. After the cut-off, this counts as a late release of the rest. One person is enough: it is the member’s own affair.',
  fields: { ...bookingIdField, ...requestFields },
  mandate: 'BOOK',
  rules: [isOwnBooking, isBooked, isShorterPart, mayBook],
  decide: (command, asset, known) => {
    const { data, now } = command;
    const formerBooking = getOrThrow(asset.bookings, data.bookingId);
    const kept = slotOf(data);
    const givenBack = released(asset, formerBooking, { consent: data.consent }, now, kept);
    return accept(
      ...withPromotions(asset, [...givenBack, ...replacementEvents(command, asset, formerBooking, known)], now),
    );
  },
});

/** The new booking has the status of the former one: what was approved is not approved again. */
function replacementEvents(
  { id, data }: Command<BookingRequest & Slot>,
  asset: Asset,
  formerBooking: Booking,
  known: MemberLookups,
): SharedAssetEvent[] {
  const bookingId = newBookingId(id);
  const { seriesId, status, expiresAt, graceEndsAt } = formerBooking;
  const terms = {
    ...bookingTerms(asset, data, slotOf(data), bookingId, known),
    ...ifSet({ seriesId, graceEndsAt }),
    insteadOf: formerBooking.bookingId,
  };
  const ids = bookingIds(asset, { ...formerBooking, bookingId });
  const needsApproval = status === 'REQUESTED' || (status === 'HELD' && asset.rules.approval === 'REQUIRED');
  if (needsApproval) return [{ type: 'BookingRequested', data: { ...terms, decideBy: expiresAt! } }];
  const requested: SharedAssetEvent = { type: 'BookingRequested', data: terms };
  // `RULE` means that nobody has to approve this part, since the whole booking was confirmed before.
  return status === 'HELD'
    ? [requested, { type: 'BookingHeld', data: { ...ids, expiresAt: expiresAt! } }]
    : [requested, { type: 'BookingConfirmed', data: { ...ids, by: 'RULE' } }];
}
