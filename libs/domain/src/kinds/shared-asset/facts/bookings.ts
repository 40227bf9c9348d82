// Facts about bookings: an enterprise commits itself to use the asset, and to return it in time.
import {
  Decimal,
  neutral,
  observedWithin,
  quantityOf,
  type AssociationId,
  type EnterpriseId,
  type EventId,
  type Instant,
  type NewFact,
  type Quantity,
} from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import { requireExisting } from '../../../framework/existing';
import type { RecordedSharedAssetEvent } from '../events';
import type { Slot } from '../events/schemas';
import type { Asset, Booking, SharedAssetState } from '../state/asset';
import { partReleased } from '../state/bookings';
import { assetFact, commitmentFacts, joinedFacts, commitmentEndedFacts, type Commitment } from './about';

/**
 * A request, or a place on the waiting list, is only an intention. The enterprise is committed once the booking is
 * confirmed.
 */
export function requested(
  before: SharedAssetState,
  { data }: RecordedSharedAssetEvent<'BookingRequested' | 'WaitlistJoined'>,
): NewFact[] {
  const asset = requireExisting(before);
  const { enterpriseId: enterprise, bookingId } = data;
  const intended = assetFact(asset, { fact: 'intended', enterprise, quantity: hoursOf(data) }, bookingId);
  return [...joinedFacts(asset, enterprise), intended];
}

export function confirmed(
  before: SharedAssetState,
  event: RecordedSharedAssetEvent<'BookingConfirmed' | 'AssetHandedOver'>,
): NewFact[] {
  const asset = requireExisting(before);
  const booking = bookingIn(asset, event);
  return [
    // `undefined`, since this commitment replaces no earlier one.
    ...commitmentFacts(asset, commitmentOf(booking), event.eventId, undefined, booking.bookingId),
    ...obligationDueFacts(asset, booking, 'BOOKING', event.association),
  ];
}

/**
 * A booking that is released before its deadline counts neither way. Otherwise an enterprise could seem reliable by
 * booking and releasing all day. A later release counts as partly missed, by the rules at the time of the booking. Only
 * the missed part is stated, so that an excuse removes nothing else.
 */
export function released(before: SharedAssetState, event: RecordedSharedAssetEvent<'BookingReleased'>): NewFact[] {
  const asset = requireExisting(before);
  const booking = bookingIn(asset, event);
  const missed = new Decimal(1).minus(booking.lateReleaseOutcome).times(partReleased(booking, event.data.kept));
  return event.data.late && !missed.isZero()
    ? unusedBookingFacts(asset, booking, event, { outcome: '0', share: missed.toDecimalPlaces(6).toFixed() })
    : unusedBookingFacts(asset, booking, event, { outcome: neutral });
}

/** A booking that is displaced, or lapses with the membership, never counts against the enterprise. */
export const displaced = (
  before: SharedAssetState,
  event: RecordedSharedAssetEvent<'BookingDisplaced' | 'BookingLapsed'>,
): NewFact[] =>
  unusedBookingFacts(requireExisting(before), bookingIn(requireExisting(before), event), event, { outcome: neutral });

export function missed(before: SharedAssetState, event: RecordedSharedAssetEvent<'BookingMissed'>): NewFact[] {
  const booking = bookingIn(requireExisting(before), event);
  return bookingResult(requireExisting(before), booking, event, { outcome: '0', at: booking.noShowAt });
}

/** The no-show or late release no longer counts. */
export function excused(before: SharedAssetState, event: RecordedSharedAssetEvent<'BookingExcused'>): NewFact[] {
  const booking = bookingIn(requireExisting(before), event);
  const { status, noShowAt, closedAt } = booking;
  const at = status === 'RELEASED' ? closedAt! : noShowAt;
  return bookingResult(requireExisting(before), booking, event, { outcome: neutral, at });
}

/** The result of a booking. It replaces the one that the event `blamedBy` led to, such as a no-show. */
export const bookingResult = (
  asset: Asset,
  booking: Booking,
  { eventId }: Pick<RecordedSharedAssetEvent, 'eventId'>,
  observation: Observation,
): NewFact[] => {
  const factIds = {
    id: resultFactId(eventId),
    ...(booking.blamedBy !== undefined && { supersedes: resultFactId(booking.blamedBy) }),
  };
  return discharged(asset, booking, 'BOOKING', { ...observation, ...factIds });
};

/** The id of the fact by which an event counts for or against the enterprise. */
const resultFactId = (event: EventId): string => `${event}/booking`;

/** Ends the commitment and states its result. There are no facts for a booking that was never confirmed. */
const unusedBookingFacts = (
  asset: Asset,
  booking: Booking,
  event: RecordedSharedAssetEvent<'BookingReleased' | 'BookingDisplaced' | 'BookingLapsed'>,
  observation: Omit<Observation, 'at'>,
): NewFact[] =>
  booking.status === 'CONFIRMED' && booking.confirmedBy
    ? [
        ...commitmentEndedFacts(asset, commitmentOf(booking), event.eventId, booking.confirmedBy, booking.bookingId),
        ...bookingResult(asset, booking, event, { ...observation, at: event.occurredAt }),
      ]
    : [];

export const bookingIn = ({ bookings }: Asset, { data }: { readonly data: { readonly bookingId: string } }): Booking =>
  getOrThrow(bookings, data.bookingId);

const commitmentOf = (booking: Booking): Commitment => ({
  enterprise: booking.enterpriseId,
  quantity: hoursOf(booking),
  value: booking.expectedCharge,
});

const hoursOf = ({ start, end }: Slot): Quantity =>
  quantityOf(new Decimal(Date.parse(end) - Date.parse(start)).div(3_600_000).toDecimalPlaces(6), 'h');

/** The two obligations of a booking: to use it, and to return the asset when it ends. */
type Duty = 'BOOKING' | 'RETURN';

const obligationTerms = ({ bookingId, start, end, noShowAt, returnGraceHours }: Booking, duty: Duty) =>
  duty === 'BOOKING'
    ? { obligation: bookingId, dueAt: start, grace: Date.parse(noShowAt) - Date.parse(start) }
    : { obligation: `${bookingId}_return`, dueAt: end, grace: returnGraceHours * 3_600_000 };

/** The party to which the obligation is owed. An owner owes nothing to itself, and its own bookings prove nothing. */
function counterpartyOf({ owner }: Asset, enterprise: EnterpriseId, association: AssociationId) {
  if (owner.enterpriseId === undefined) return { counterparty: association };
  return owner.enterpriseId === enterprise
    ? undefined
    : { counterparty: owner.enterpriseId, betweenMembers: true as const };
}

/** States that the enterprise has this duty from now on. */
export function obligationDueFacts(asset: Asset, booking: Booking, duty: Duty, association: AssociationId): NewFact[] {
  const { enterpriseId: enterprise, expectedCharge: value, bookingId } = booking;
  const counterparty = counterpartyOf(asset, enterprise, association);
  if (!counterparty) return [];
  const { obligation, dueAt } = obligationTerms(booking, duty);
  // The grace period is not in whole days. `discharged` takes it into account.
  const due = { obligation, of: duty, enterprise, ...counterparty, dueAt, graceDays: 0, value };
  return [assetFact(asset, { fact: 'obligationDue', ...due }, bookingId)];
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
export function discharged(asset: Asset, booking: Booking, duty: Duty, { at, ...result }: Observation): NewFact[] {
  const { enterpriseId: enterprise, bookingId } = booking;
  if (asset.owner.enterpriseId === enterprise) return [];
  const { obligation, dueAt, grace } = obligationTerms(booking, duty);
  const observation = { share: '1', ...result, observedAt: observedWithin(dueAt, at, grace) };
  return [assetFact(asset, { fact: 'obligationDischarged', obligation, enterprise, ...observation }, bookingId)];
}
