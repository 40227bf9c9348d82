// An enterprise gives back a time that it booked. Each booking has a cut-off, some hours before its start. A release
// after the cut-off is late: it can cost a fee and lowers the enterprise's reliability.
import { Type } from '@sinclair/typebox';
import { accept, ifSet, inputRefusal, optional, type Instant } from '@jointly/kernel';
import { listOfficers, type MemberLookups } from '../../../../authority';
import { everMandated } from '../../../../party-states/enterprise/state';
import { getOrThrow } from '../../../../framework/get-or-throw';
import type { Consent } from '../../../../parts/evidence';
import { instantSchema, reasonSchema } from '../../../../framework/schemas';
import { withSameFigures } from '../../../../framework/replacing';
import { bookingFeeEvents } from '../../rules/billing';
import { isUpcoming, bookingIds, partReleased } from '../../state/bookings';
import { allActForEnterprise } from '../../state/downtimes';
import type { SharedAssetEvent } from '../../events';
import { withPromotions } from '../../rules/freeing';
import { refusal } from '../../refusals';
import { isOwnBooking, onBooking, type AssetRule } from '../../rules/asset';
import { bookingIdField, type Demand } from '../../events/schemas';
import type { Asset, Booking } from '../../state/asset';
import { memberAssetCommand } from '../asset-command';
import { isInGrace } from '../../rules/booking-terms';
import { expectedCharge } from '../../rules/tariffs';
import { tariffAt } from '../../state/tariffs';
import { areTooFewLeft, listOtherDemands, listOverdueUses, wasHeldByOthers } from '../../state/pieces';

const isReleasable = onBooking((booking) =>
  isUpcoming(booking) || booking.status === 'WAITLISTED' ? undefined : refusal('NOT_RELEASABLE'),
);

/** An earlier time works like an excuse. So nobody states it for their own firm, and one person can't for an officer's. */
const mayStateEarlierTime: AssetRule<{ readonly askedAt?: Instant }, MemberLookups> = (_asset, command, known) => {
  const { actor, now, data } = command;
  if (data.askedAt === undefined) return undefined;
  if (data.askedAt > now) return refusal('OCCURRED_IN_THE_FUTURE', { field: 'askedAt' });
  const isInterested = [actor, ...listOfficers(known, now)].some((person) =>
    everMandated(known.enterprise.state, person),
  );
  return isInterested
    ? inputRefusal('askedAt', 'must be left out for your own or an officer’s firm, whose late release can be excused')
    : undefined;
};

/**
 * Releases a booking, the rest of its series, or a place on the waiting list. After the cut-off, a release is free only
 * if the asset is not available, its price was corrected upwards, or the booking was only just made. A booking that was
 * never confirmed can't be released late. For a series, the consent and the reason are recorded once.
 */
export const ReleaseBooking = memberAssetCommand({
  type: 'ReleaseBooking',
  description:
    'An enterprise releases a booking or its place on the waitlist. After the cut-off, this counts as a late release, except until `graceEndsAt`. One person is enough: it is the member’s own affair.',
  fields: {
    ...bookingIdField,
    andFollowing: optional(Type.Boolean(), 'Whether the later bookings of its series are released too.'),
    askedAt: optional(
      instantSchema,
      'With a signed paper: when the enterprise cancelled. That time decides whether it was late.',
    ),
    reason: optional(reasonSchema, 'Why the slot is no longer needed, as plain text. It may be left out.'),
  },
  mandate: 'BOOK',
  rules: [isOwnBooking, isReleasable, mayStateEarlierTime],
  replacesWaiting: withSameFigures,
  decide: ({ now, data: { andFollowing, askedAt, ...data } }, asset) => {
    const booking = getOrThrow(asset.bookings, data.bookingId);
    if (booking.status === 'WAITLISTED') return accept({ type: 'WaitlistLeft', data: { ...data, cause: 'LEFT' } });
    const { seriesId } = booking;
    if (!andFollowing || seriesId === undefined)
      return accept(
        ...withPromotions(asset, bookingReleaseEvents(asset, booking, { ...data, ...ifSet({ askedAt }) }, now), now),
      );
    const { bookingId: _, ...terms } = data;
    const bookingsToRelease = thisAndLaterBookings(asset, booking);
    const seriesReleasedEvent: SharedAssetEvent = {
      type: 'SeriesReleased',
      data: { ...terms, seriesId, released: bookingsToRelease.length },
    };
    const releases = bookingsToRelease.flatMap((laterBooking) =>
      bookingReleaseEvents(asset, laterBooking, { seriesId, ...ifSet({ askedAt }) }, now),
    );
    return accept(...withPromotions(asset, [seriesReleasedEvent, ...releases], now));
  },
});

/** Returns the booking and the later upcoming bookings of its series, the earliest first. */
const thisAndLaterBookings = ({ bookings }: Asset, { seriesId, start }: Booking): Booking[] =>
  bookings
    .valueSeq()
    .filter((booking) => booking.seriesId === seriesId && isUpcoming(booking) && booking.start >= start)
    .sortBy((booking) => booking.start)
    .toArray();

/** A single release has its own consent and reason. A release in a series names the series, whose event has both. */
type ReleaseTerms = { readonly reason?: string; readonly consent: Consent } | { readonly seriesId: string };

/**
 * Returns the events that release a booking, with the fee if the release is late. `kept` is a part of the time that the
 * enterprise keeps. That part costs no fee.
 */
export function bookingReleaseEvents(
  asset: Asset,
  booking: Booking,
  terms: ReleaseTerms & { readonly askedAt?: Instant },
  now: Instant,
  kept?: Demand,
): SharedAssetEvent[] {
  const wasAskedInTime = terms.askedAt !== undefined && terms.askedAt < booking.cutOffAt;
  const isLate = booking.cutOffPassed && !wasAskedInTime && !isFreeToRelease(asset, booking, now, kept);
  const data = { ...bookingIds(asset, booking), late: isLate, ...ifSet({ kept }), ...terms };
  const fee = isLate ? bookingFeeEvents(asset, booking, 'LATE_RELEASE', now, partReleased(booking, kept)) : [];
  return [{ type: 'BookingReleased', data }, ...fee];
}

/** Returns whether a release would be late now, and its fee. `kept` is a part of the time that the enterprise keeps. */
export function quoteRelease(asset: Asset, booking: Booking, now: Instant, kept?: Demand) {
  const isPastCutOff = booking.status === 'CONFIRMED' && booking.cutOffAt <= now;
  const isLate = isPastCutOff && !isFreeToRelease(asset, booking, now, kept);
  const [feeEvent] = isLate ? bookingFeeEvents(asset, booking, 'LATE_RELEASE', now, partReleased(booking, kept)) : [];
  return { isLate, fee: feeEvent?.type === 'BookingFeeCharged' ? feeEvent.data.amount : null };
}

const isFreeToRelease = (asset: Asset, booking: Booking, now: Instant, kept?: Demand): boolean =>
  partReleased(booking, kept).isZero() ||
  isInGrace(booking, now) ||
  isDearerThanBooked(asset, booking) ||
  isUnavailable(asset, booking, now);

/** Whether a corrected tariff made the booking dearer. Unlike a new tariff, a correction applies without notice. */
function isDearerThanBooked(asset: Asset, booking: Booking): boolean {
  const chargeWhenBooked = booking.expectedCharge;
  const presentCharge = expectedCharge(asset, booking, booking.member);
  const isCorrected = tariffAt(asset, booking.start)?.corrects !== undefined;
  const areChargesKnown = chargeWhenBooked !== null && presentCharge !== null;
  return isCorrected && areChargesKnown && presentCharge.minor > chargeWhenBooked.minor;
}

/**
 * Whether the asset is out of service when the booking begins, or without a known end. A downtime that only the
 * enterprise's own people reported does not count.
 */
function isDownAtStart(asset: Asset, booking: Booking, now: Instant): boolean {
  const { downtime } = asset;
  if (!downtime) return false;
  if (allActForEnterprise(asset, booking, downtime.reporters)) return false;
  const isEndUnknown = downtime.expectedEndAt <= now;
  const lastsBeyondStart = downtime.expectedEndAt > booking.start;
  return isEndUnknown || lastsBeyondStart;
}

/** Whether the asset is not available when the booking begins: it is out of service, or was not returned in time. */
function isUnavailable(asset: Asset, booking: Booking, now: Instant): boolean {
  if (isDownAtStart(asset, booking, now)) return true;
  const isAnyOverdue = listOverdueUses(asset, now).length > 0;
  if (isAnyOverdue && areTooFewLeft(asset, booking, listOtherDemands(asset, booking, booking, now))) return true;
  return wasHeldByOthers(asset, booking, { start: booking.start, end: now });
}
