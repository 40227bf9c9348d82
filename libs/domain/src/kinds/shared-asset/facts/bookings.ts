// Facts about bookings: an enterprise commits itself to use the asset, and to return it in time. Its reliability
// is computed from how it keeps these two duties. An outcome is from "0" (missed) to "1" (kept), or `neutral` if it
// does not count. Most functions here are named after the event whose facts they return.
import { sortBy } from 'es-toolkit';
import {
  Decimal,
  millisecondsBetween,
  neutral,
  observedWithin,
  orThrow,
  type AssociationId,
  type EnterpriseId,
  type Instant,
  type NewFact,
} from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { RecordedSharedAssetEvent } from '../events';
import type { Asset, Booking } from '../state/asset';
import { partReleased, pieceMinutesOf } from '../state/bookings';
import { assetFact, commitmentFacts, joinedFacts, commitmentEndedFacts, type Commitment } from './about';
import { factIds } from '../../../parts/fact-ids';
import { pricedByField } from '../state/tariffs';
import { hours, valueBooking } from '../rules/tariffs';

/**
 * A request, or a place on the waiting list, is only an intention. The enterprise is committed once the booking is
 * confirmed.
 */
export function requested(
  asset: Asset,
  { data }: RecordedSharedAssetEvent<'BookingRequested' | 'WaitlistJoined'>,
): NewFact[] {
  const { enterpriseId: enterprise, bookingId } = data;
  const intentionFact = assetFact(
    asset,
    { fact: 'intended', enterprise, quantity: hours(pieceMinutesOf(data)) },
    bookingId,
  );
  return [...joinedFacts(asset, enterprise), intentionFact];
}

export function confirmed(
  asset: Asset,
  event: RecordedSharedAssetEvent<'BookingConfirmed' | 'AssetHandedOver' | 'BookingMissed'>,
): NewFact[] {
  const booking = requireBookingOfEvent(asset, event);
  const noEarlierCommitment = undefined;
  return [
    ...commitmentFacts(asset, toBookingCommitment(booking), event.eventId, noEarlierCommitment, booking.bookingId),
    ...obligationDueFacts(asset, booking, 'BOOKING', event.association),
  ];
}

/**
 * The commitment grows, and the asset is due back later. If the extension takes over the enterprise's next booking
 * (`joins`), that booking ends and counts neither for nor against the enterprise.
 */
export function extended(asset: Asset, event: RecordedSharedAssetEvent<'BookingExtended'>): NewFact[] {
  const { end, expectedCharge, joins } = event.data;
  const shorterBooking = requireBookingOfEvent(asset, event);
  const booking = { ...shorterBooking, end, expectedCharge, ...pricedByField(asset, shorterBooking) };
  const absorbedBooking = joins === undefined ? undefined : asset.bookings.get(joins);
  const openDuty = booking.usage ? 'RETURN' : 'BOOKING';
  return [
    ...(absorbedBooking ? unusedBookingFacts(asset, absorbedBooking, event, { outcome: neutral }) : []),
    ...commitmentFacts(asset, toBookingCommitment(booking), event.eventId, booking.confirmedBy, booking.bookingId),
    ...obligationDueFacts(asset, booking, openDuty, event.association),
  ];
}

/**
 * Returns the facts by which a duty counts neither for nor against the enterprise. They state the duty again, which
 * removes its earlier results, and then give it a neutral result.
 */
export const voidedDutyFacts = (asset: Asset, booking: Booking, duty: Duty, association: AssociationId): NewFact[] => [
  ...obligationDueFacts(asset, booking, duty, association),
  ...dutyResultFacts(asset, booking, duty, { outcome: neutral, at: booking.start }),
];

/**
 * A booking that is released before its cut-off counts neither for nor against the enterprise. Otherwise an enterprise
 * could seem reliable by booking and releasing all day. A late release counts as partly missed: with a
 * `lateReleaseOutcome` of 0.5, releasing 3 of 4 hours misses 0.5 × 0.75 of the duty. Only the missed share is stated,
 * so that an excuse removes nothing else.
 */
export function released(asset: Asset, event: RecordedSharedAssetEvent<'BookingReleased'>): NewFact[] {
  const booking = requireBookingOfEvent(asset, event);
  const unforgivenShare = new Decimal(1).minus(booking.lateReleaseOutcome);
  const missedShare = unforgivenShare.times(partReleased(booking, event.data.kept));
  if (!event.data.late || missedShare.isZero()) return unusedBookingFacts(asset, booking, event, { outcome: neutral });
  return unusedBookingFacts(asset, booking, event, { outcome: '0', share: missedShare.toDecimalPlaces(6).toFixed() });
}

/** A booking that is displaced, or lapses with the membership, never counts against the enterprise. */
export const displaced = (
  asset: Asset,
  event: RecordedSharedAssetEvent<'BookingDisplaced' | 'BookingLapsed'>,
): NewFact[] => unusedBookingFacts(asset, requireBookingOfEvent(asset, event), event, { outcome: neutral });

export function missed(asset: Asset, event: RecordedSharedAssetEvent<'BookingMissed'>): NewFact[] {
  const booking = requireBookingOfEvent(asset, event);
  const restatedFacts = booking.wasMissed ? confirmed(asset, event) : [];
  return [...restatedFacts, ...bookingResult(asset, booking, event, { outcome: '0', at: booking.noShowAt })];
}

/** The no-show or late release no longer counts. */
export function excused(asset: Asset, event: RecordedSharedAssetEvent<'BookingExcused'>): NewFact[] {
  const booking = requireBookingOfEvent(asset, event);
  const { status, noShowAt, closedAt } = booking;
  const at = status === 'RELEASED' ? orThrow(closedAt, 'the time of a release') : noShowAt;
  // A time that was billed as booked has counted as kept. Stating the duty again removes that result.
  const restatedDutyFacts = booking.usage ? obligationDueFacts(asset, booking, 'BOOKING', event.association) : [];
  return [...restatedDutyFacts, ...bookingResult(asset, booking, event, { outcome: neutral, at })];
}

/**
 * States how well the booking was kept. This supersedes the result of an earlier event, such as a no-show, whose id the
 * booking has in `blamedBy`.
 */
export const bookingResult = (
  asset: Asset,
  booking: Booking,
  { eventId }: Pick<RecordedSharedAssetEvent, 'eventId'>,
  observation: Observation,
): NewFact[] =>
  dutyResultFacts(asset, booking, 'BOOKING', { ...observation, ...factIds('booking', eventId, booking.blamedBy) });

/** Ends the commitment and states its result. There are no facts for a booking that was never confirmed. */
function unusedBookingFacts(
  asset: Asset,
  booking: Booking,
  event: RecordedSharedAssetEvent<'BookingReleased' | 'BookingDisplaced' | 'BookingLapsed' | 'BookingExtended'>,
  observation: Omit<Observation, 'at'>,
): NewFact[] {
  const { status, confirmedBy, bookingId } = booking;
  if (status !== 'CONFIRMED' || !confirmedBy) return [];
  return [
    ...commitmentEndedFacts(asset, toBookingCommitment(booking), event.eventId, confirmedBy, bookingId),
    ...bookingResult(asset, booking, event, { ...observation, at: event.occurredAt }),
  ];
}

export const requireBookingOfEvent = (
  { bookings }: Asset,
  { data }: { readonly data: { readonly bookingId: string } },
): Booking => getOrThrow(bookings, data.bookingId);

export const toBookingCommitment = (booking: Booking): Commitment => ({
  enterprise: booking.enterpriseId,
  quantity: hours(pieceMinutesOf(booking)),
  value: booking.expectedCharge,
});

/** The two duties of a booking: to use it, and to return the asset when it ends. Facts call a duty an `obligation`. */
type Duty = 'BOOKING' | 'RETURN';

const obligationTerms = ({ bookingId, start, end, noShowAt, returnGraceHours }: Booking, duty: Duty) =>
  duty === 'BOOKING'
    ? { obligation: bookingId, dueAt: start, grace: millisecondsBetween(start, noShowAt) }
    : { obligation: `${bookingId}_return`, dueAt: end, grace: returnGraceHours * 3_600_000 };

/**
 * Returns to whom the enterprise owes its duties: the enterprise that owns the asset, or else the association. The
 * result is undefined for the owner's own bookings, which prove nothing about its reliability.
 */
function findCounterparty({ owner }: Asset, enterprise: EnterpriseId, association: AssociationId) {
  if (owner.enterpriseId === undefined) return { counterparty: association };
  return owner.enterpriseId === enterprise
    ? undefined
    : { counterparty: owner.enterpriseId, betweenMembers: true as const };
}

/** States that the enterprise has this duty from now on. */
export function obligationDueFacts(asset: Asset, booking: Booking, duty: Duty, association: AssociationId): NewFact[] {
  const { enterpriseId: enterprise, bookingId } = booking;
  const counterparty = findCounterparty(asset, enterprise, association);
  if (!counterparty) return [];
  const { obligation, dueAt } = obligationTerms(booking, duty);
  const value = valueBooking(asset, booking);
  // The grace period is not in whole days. `dutyResultFacts` takes it into account.
  const dueFields = { obligation, of: duty, enterprise, ...counterparty, dueAt, graceDays: 0, value };
  return [assetFact(asset, { fact: 'obligationDue', ...dueFields }, bookingId)];
}

/** A corrected tariff changes what the duties of its bookings weigh. A new tariff has priced no booking yet. */
export function revalued(_before: Asset, { data }: RecordedSharedAssetEvent<'TariffSet'>, asset: Asset): NewFact[] {
  const bookings = asset.bookings.filter(({ pricedBy, confirmedBy }) => pricedBy === data.tariffId && confirmedBy);
  return sortBy([...bookings.values()], ['bookingId']).flatMap((booking) => {
    const { enterpriseId: enterprise, bookingId, usage } = booking;
    if (asset.owner.enterpriseId === enterprise) return [];
    const value = valueBooking(asset, booking);
    const duties: Duty[] = usage ? ['BOOKING', 'RETURN'] : ['BOOKING'];
    return duties.map((duty) => {
      const { obligation } = obligationTerms(booking, duty);
      return assetFact(asset, { fact: 'obligationRevalued', obligation, enterprise, value }, bookingId);
    });
  });
}

/** The result of an obligation. It has an id if a later fact may supersede it. */
interface Observation {
  /** How well it was kept, from "0" to "1", or `neutral` if it does not count. */
  readonly outcome: string;
  /** The share of the obligation; all of it if absent. */
  readonly share?: string;
  readonly at: Instant;
  readonly id?: string;
  readonly supersedes?: string;
}

/** States how well the enterprise kept this duty. The owner of the asset has no duties to itself. */
export function dutyResultFacts(asset: Asset, booking: Booking, duty: Duty, { at, ...result }: Observation): NewFact[] {
  const { enterpriseId: enterprise, bookingId } = booking;
  if (asset.owner.enterpriseId === enterprise) return [];
  const { obligation, dueAt, grace } = obligationTerms(booking, duty);
  const observation = { share: '1', ...result, observedAt: observedWithin(dueAt, at, grace) };
  return [assetFact(asset, { fact: 'obligationDischarged', obligation, enterprise, ...observation }, bookingId)];
}
