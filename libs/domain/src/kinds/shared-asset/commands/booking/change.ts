// An enterprise shortens a booking, moves it to another time, or changes its number of pieces.
import { omit } from 'es-toolkit';
import { accept, earliest, ifSet, latest, optional, orThrow, type Command, type Instant } from '@jointly/kernel';
import { paperRecordedEvent, withoutFreeText, type MemberLookups } from '../../../../authority';
import { getOrThrow } from '../../../../framework/get-or-throw';
import type { SharedAssetEvent } from '../../events';
import { bookingIdField, piecesSchema, type Demand } from '../../events/schemas';
import { refusal } from '../../refusals';
import { isOwnBooking, onBooking, type AssetRule, type OfBooking } from '../../rules/asset';
import { bookingTerms, mayBook, quotaRefusal, type BookingRequest } from '../../rules/booking-terms';
import { stateAfter, withPromotions } from '../../rules/freeing';
import { partRefusal, slotRefusal } from '../../rules/slots';
import type { Asset, Booking } from '../../state/asset';
import { isUpcoming, bookingIds, withBooking } from '../../state/bookings';
import { overlap } from '../../state/calendar';
import { piecesOf } from '../../state/pieces';
import { newBookingEvents, newBookingId, requestFields } from './booking';
import { memberAssetCommand } from '../asset-command';
import { quoteRelease, bookingReleaseEvents } from './release';

const isBooked = onBooking((booking) => {
  if (booking.status === 'WAITLISTED') return refusal('ALREADY_WAITING');
  return isUpcoming(booking) ? undefined : refusal('NOT_RELEASABLE');
});

/** A change that names no number keeps the booked one. */
const withBookedPieces = ({ start, end, pieces }: Demand, booking: Booking): Demand => ({
  start,
  end,
  ...ifSet({ pieces: pieces ?? booking.pieces }),
});

const isWithin = (part: Demand, whole: Demand): boolean =>
  part.start >= whole.start && part.end <= whole.end && piecesOf(part) <= piecesOf(whole);

/** Returns the time and the pieces that the booking and the change have in common, if they overlap. */
export function findKeptPart(booking: Booking, wanted: Demand): Demand | undefined {
  if (!overlap(booking, wanted)) return undefined;
  const pieces = booking.pieces && Math.min(booking.pieces, wanted.pieces ?? booking.pieces);
  return { start: latest(booking.start, wanted.start), end: earliest(booking.end, wanted.end), ...ifSet({ pieces }) };
}

/**
 * A shorter time must be a valid part of the booking. Any other time must pass the rules for a new booking, which are
 * checked as if the former booking were released.
 */
const canBeChanged: AssetRule<Demand & OfBooking> = (asset, { data: change, now }) => {
  const booking = getOrThrow(asset.bookings, change.bookingId);
  const data = withBookedPieces(change, booking);
  if (isWithin(data, booking)) return partRefusal(asset, booking, data, now);
  const assetAfterRelease = withBooking(asset, { ...booking, status: 'RELEASED', closedAt: now });
  return (
    slotRefusal(assetAfterRelease, { ...data, enterpriseId: booking.enterpriseId }, now) ??
    quotaRefusal(assetAfterRelease, booking.enterpriseId, data)
  );
};

/** Returns what it costs now to release the part of the booking that the wanted time leaves out. */
export const quoteChange = (asset: Asset, booking: Booking, wanted: Demand, now: Instant) =>
  quoteRelease(asset, booking, now, findKeptPart(booking, wanted));

/**
 * Releases the booking by the usual rules, and makes a new booking in its place. Only then is the freed time offered to
 * the waiting list, so nobody else can get the part that the enterprise keeps.
 */
export const ChangeBooking = memberAssetCommand({
  type: 'ChangeBooking',
  description:
    'An enterprise shortens a booking, gives back pieces, or asks for another time or more pieces by the rules for a new booking. After the cut-off, what it gives back counts as a late release. It takes two people if a move is recorded from a signed paper.',
  fields: {
    ...bookingIdField,
    ...requestFields,
    pieces: optional(piecesSchema, 'How many pieces it takes. Absent for as many as before.'),
  },
  mandate: 'BOOK',
  rules: [isOwnBooking, isBooked, canBeChanged, mayBook],
  decide: (command, asset, known) => {
    const { data, now } = command;
    const formerBooking = getOrThrow(asset.bookings, data.bookingId);
    const { consent } = data;
    const isMoved = !isWithin(withBookedPieces(data, formerBooking), formerBooking);
    // A new time binds the member, as a new booking does. So a move from a signed paper is only recorded here, and
    // waits until another person confirms it.
    if (isMoved && consent.how === 'RECORDED_ON_BEHALF')
      return accept(
        paperRecordedEvent(command, withoutFreeText(omit(data, ['consent']), requestFields), consent.evidence),
      );
    const keptPart = findKeptPart(formerBooking, data);
    const releaseEvents = bookingReleaseEvents(asset, formerBooking, { consent }, now, keptPart);
    const replacement = isMoved
      ? movedEvents(command, stateAfter(asset, releaseEvents, now), formerBooking, known)
      : shortenedEvents(command, asset, formerBooking, known);
    return accept(...withPromotions(asset, [...releaseEvents, ...replacement], now));
  },
});

/**
 * Returns the events of the booking at the new time, which needs approval like any new booking. If it overlaps the
 * former booking, it inherits that booking's limit on fees and its grace period. Otherwise a move could make a late
 * release free.
 */
function movedEvents(
  command: Command<BookingRequest & Demand>,
  asset: Asset,
  formerBooking: Booking,
  known: MemberLookups,
): SharedAssetEvent[] {
  const { id, data } = command;
  const { seriesId, graceEndsAt, bookingId: insteadOf } = formerBooking;
  const booking = { bookingId: newBookingId(id), slot: withBookedPieces(data, formerBooking), ...ifSet({ seriesId }) };
  if (!overlap(formerBooking, data)) return newBookingEvents(command, asset, booking, known);
  const replacingCommand = { ...command, data: { ...data, insteadOf } };
  return newBookingEvents(replacingCommand, asset, { ...booking, grace: ifSet({ graceEndsAt }) }, known);
}

/** Replaces a booking with a shorter one. The status stays, so what was approved is not approved again. */
function shortenedEvents(
  { id, data }: Command<BookingRequest & Demand>,
  asset: Asset,
  formerBooking: Booking,
  known: MemberLookups,
): SharedAssetEvent[] {
  const bookingId = newBookingId(id);
  const { seriesId, status, expiresAt, graceEndsAt } = formerBooking;
  const terms = {
    ...bookingTerms(asset, data, withBookedPieces(data, formerBooking), bookingId, known),
    ...ifSet({ seriesId, graceEndsAt }),
    insteadOf: formerBooking.bookingId,
  };
  const ids = bookingIds(asset, { ...formerBooking, bookingId });
  const isHeldForApproval = status === 'HELD' && asset.rules.approval === 'REQUIRED';
  const needsApproval = status === 'REQUESTED' || isHeldForApproval;
  const requireExpiry = () => orThrow(expiresAt, 'the expiry of a requested or held booking');
  if (needsApproval) return [{ type: 'BookingRequested', data: { ...terms, decideBy: requireExpiry() } }];
  const requested: SharedAssetEvent = { type: 'BookingRequested', data: terms };
  if (status === 'HELD') return [requested, { type: 'BookingHeld', data: { ...ids, expiresAt: requireExpiry() } }];
  // `RULE` means that nobody has to approve this part, since the whole booking was confirmed before.
  return [requested, { type: 'BookingConfirmed', data: { ...ids, by: 'RULE' } }];
}
