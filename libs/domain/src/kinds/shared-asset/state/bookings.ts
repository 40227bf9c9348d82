// Adds bookings to an asset and changes them, together with everything that follows from their status.
import { Set as Ids } from 'immutable';
import { daysBefore, Decimal, earliest, ifSet, later, millisecondsBetween, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import { dayOf, withoutBlock, withBlock, type Block } from './calendar';
import type { Demand, Slot } from '../events/schemas';
import type { Asset, Booking } from './asset';
import type { BookingStatus } from '../events/enums';
import { piecesOf } from './pieces';
import { requireUsage } from './usage';

/** Whether the booking has its slot and the asset was not handed over yet. It can then be released or displaced. */
export const isUpcoming = ({ status }: Booking): boolean =>
  status === 'REQUESTED' || status === 'HELD' || status === 'CONFIRMED';

/** The fields that every event of a booking contains. */
export const bookingIds = ({ assetId }: Asset, { bookingId, enterpriseId }: Booking) => ({
  assetId,
  bookingId,
  enterpriseId,
});

/** The statuses in which a booking occupies the asset. */
const occupyingStatuses: readonly BookingStatus[] = ['REQUESTED', 'HELD', 'CONFIRMED', 'IN_USE', 'RETURNED', 'BILLED'];

/** The statuses that count towards the quota. A no-show counts too, since its time was reserved. */
const countedStatuses: readonly BookingStatus[] = [...occupyingStatuses, 'NO_SHOW'];

export const countsToQuota = ({ status }: Booking): boolean => countedStatuses.includes(status);

export const minutesOf = ({ start, end }: Slot): number => millisecondsBetween(start, end) / 60_000;

/** The minutes of all pieces together. */
export const pieceMinutesOf = (demand: Demand): number => minutesOf(demand) * piecesOf(demand);

/** The part of a booking that is released, from 0 to 1. Keeping 1 of 4 hours, or 3 of 12 pieces, releases 0.75. */
export function partReleased(booking: Demand, kept?: Demand): Decimal {
  const keptFraction = kept ? new Decimal(pieceMinutesOf(kept)).div(pieceMinutesOf(booking)) : 0;
  return new Decimal(1).minus(keptFraction);
}

export const quotaKey = (enterpriseId: string, period: string): string => `${enterpriseId}|${period}`;

/**
 * Returns the asset with this booking added or replaced. It also updates the calendar, the use of quotas and the
 * deadlines, so that they always agree with the booking's status.
 */
export function withBooking(asset: Asset, booking: Booking): Asset {
  const { dueAt: _, ...rest } = booking;
  const dueAt = nextDueAt(booking);
  const newBooking = dueAt === undefined ? rest : { ...rest, dueAt };
  return withBookingReplaced(asset, booking.bookingId, newBooking);
}

/** The asset with a change to an existing booking. */
export const amendedBooking = (
  asset: Asset,
  { bookingId }: Pick<Booking, 'bookingId'>,
  change: Partial<Booking>,
): Asset => withBooking(asset, { ...getOrThrow(asset.bookings, bookingId), ...change });

/** The asset without an old booking, or without a place on the waiting list that has ended. */
export function withoutBooking(asset: Asset, bookingId: string): Asset {
  const noNewBooking = undefined;
  return withBookingReplaced(asset, bookingId, noNewBooking);
}

/** Adds, changes or removes a booking, and updates the calendar, the quotas and the deadlines. */
function withBookingReplaced(asset: Asset, bookingId: string, newBooking: Booking | undefined): Asset {
  const formerBooking = asset.bookings.get(bookingId);
  const removedBlock = formerBooking && findBookingBlock(formerBooking);
  const addedBlock = newBooking && findBookingBlock(newBooking);
  const calendarWithoutFormer = removedBlock ? withoutBlock(asset.calendar, removedBlock) : asset.calendar;
  const quotaUseWithoutFormer = addToQuotaUse(asset.quotaUse, formerBooking, -1);
  const agendaWithoutFormer = removeFromAgenda(asset.agenda, formerBooking);
  return {
    ...asset,
    bookings: newBooking ? asset.bookings.set(bookingId, newBooking) : asset.bookings.delete(bookingId),
    calendar: addedBlock ? withBlock(calendarWithoutFormer, addedBlock) : calendarWithoutFormer,
    quotaUse: addToQuotaUse(quotaUseWithoutFormer, newBooking, 1),
    agenda: addToAgenda(agendaWithoutFormer, newBooking),
  };
}

/**
 * Returns the time that a booking occupies in the calendar, if any. It lasts from the start, or from an earlier
 * hand-over, until the end, or until an earlier return.
 */
export function findBookingBlock(booking: Booking): Block | undefined {
  if (!occupyingStatuses.includes(booking.status)) return undefined;
  const { handedOverAt = booking.start, returnedAt = booking.end } = booking.usage ?? {};
  const start = earliest(booking.start, handedOverAt);
  const end = earliest(booking.end, returnedAt);
  return start < end
    ? { id: booking.bookingId, of: 'BOOKING', start, end, ...ifSet({ pieces: booking.pieces }) }
    : undefined;
}

/** Adds a booking's minutes to its enterprise's quota, or deducts them if `sign` is -1. */
function addToQuotaUse(use: Asset['quotaUse'], booking: Booking | undefined, sign: 1 | -1): Asset['quotaUse'] {
  if (!booking || booking.quotaPeriod === undefined || !countsToQuota(booking)) return use;
  // Only a booking that reaches into another quota period stores its minutes for each period.
  const minutesByPeriod = booking.quotaParts ?? [{ period: booking.quotaPeriod, minutes: minutesOf(booking) }];
  let newUse = use;
  for (const part of minutesByPeriod) {
    const key = quotaKey(booking.enterpriseId, part.period);
    const minutes = newUse.get(key, 0) + sign * part.minutes * piecesOf(booking);
    newUse = minutes === 0 ? newUse.delete(key) : newUse.set(key, minutes);
  }
  return newUse;
}

/**
 * The next deadline of a booking. The booking contains its own times, so that later changes of the rules do not affect
 * it.
 */
function nextDueAt(booking: Booking): Instant | undefined {
  switch (booking.status) {
    case 'REQUESTED':
    case 'HELD':
      // Then the request lapses, or the held time becomes free.
      return booking.expiresAt;
    case 'CONFIRMED':
      // Until the cut-off the booking can be released without consequences. Later, a missing hand-over is a no-show.
      return booking.cutOffPassed ? booking.noShowAt : booking.cutOffAt;
    case 'WAITLISTED':
      // Then its place on the waiting list ends.
      return booking.start;
    case 'RETURNED':
      // Then the use is billed.
      return requireUsage(booking).reviewEndsAt;
    case 'IN_USE':
      // A use without a recorded hand-over ends by itself at the booked end. Any other use becomes overdue at the end
      // of its grace period, unless that is recorded already.
      if (requireUsage(booking).isAsBooked) return booking.end;
      return booking.returnJudgedBy === undefined ? graceEnd(booking) : undefined;
    case 'BILLED':
    case 'RELEASED':
    case 'DECLINED':
    case 'LAPSED':
    case 'NO_SHOW':
    case 'DISPLACED':
      return undefined;
  }
}

/** The earliest time at which the asset can be handed over for a booking: one day before its start. */
export const firstHandOver = ({ start }: Slot): Instant => daysBefore(start, 1);

/** The time after which a return counts as missed. */
export const graceEnd = ({ end, returnGraceHours }: Booking): Instant => later(end, returnGraceHours * 3_600_000);

/** The ids of the bookings that have a deadline, by the UTC day of that deadline. */
type Agenda = Asset['agenda'];

/** A cache of `firstDay`. An agenda is immutable, so the object itself is the key. */
const firstDays = new WeakMap<Agenda, number | undefined>();

/** Returns the first day with a deadline. It is cached, since most changes of a full calendar don't affect it. */
export function firstDay(agenda: Agenda): number | undefined {
  if (!firstDays.has(agenda)) firstDays.set(agenda, agenda.keySeq().min());
  return firstDays.get(agenda);
}

function addToAgenda(agenda: Agenda, booking: Booking | undefined): Agenda {
  if (booking?.dueAt === undefined) return agenda;
  const day = dayOf(booking.dueAt);
  const newAgenda = agenda.update(day, Ids<string>(), (ids) => ids.add(booking.bookingId));
  firstDays.set(newAgenda, Math.min(day, firstDay(agenda) ?? day));
  return newAgenda;
}

function removeFromAgenda(agenda: Agenda, booking: Booking | undefined): Agenda {
  if (booking?.dueAt === undefined) return agenda;
  const day = dayOf(booking.dueAt);
  const remainingIds = agenda.get(day, Ids<string>()).delete(booking.bookingId);
  const newAgenda = remainingIds.isEmpty() ? agenda.delete(day) : agenda.set(day, remainingIds);
  // If the first day was touched, it may be empty now, so `firstDay` has to search for it again.
  if (day !== firstDay(agenda)) firstDays.set(newAgenda, firstDay(agenda));
  return newAgenda;
}
