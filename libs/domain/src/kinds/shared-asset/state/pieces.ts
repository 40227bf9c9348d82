// An asset can have a number of equal pieces, such as 20 tables. Any piece serves any booking, so bookings fit if they
// never need more pieces at the same moment than exist. A single machine is an asset with one piece.
import { sumBy } from 'es-toolkit';
import { addTo, type Instant } from '@jointly/kernel';
import type { Demand, Pieces, Slot } from '../events/schemas';
import type { Asset, Booking } from './asset';
import { blocksWithin, overlap, type Block } from './calendar';

/** How many pieces an asset has. `formerPieces` has each higher number that it had, and `until` when. */
export type Stock = Pick<Asset, 'rules' | 'formerPieces'>;

/** The number of pieces that a booking needs, or that an asset's rules state. */
export const piecesOf = ({ pieces = 1 }: Pieces): number => pieces;

export const hasPieces = ({ rules }: Stock): boolean => piecesOf(rules) > 1;

/** The field with which an event states what was asked for. An asset with one piece has none. */
export const describePieces = (asset: Stock, wanted: Pieces): Pieces =>
  hasPieces(asset) || piecesOf(wanted) > 1 ? { pieces: piecesOf(wanted) } : {};

/**
 * How many pieces the asset had at a time. Lowering the number does not apply to the past. Raising it does, since that
 * may correct a wrong number.
 */
export function countPiecesAt({ rules, formerPieces = [] }: Stock, at: Instant): number {
  return Math.max(piecesOf(rules), ...formerPieces.filter(({ until }) => at < until).map(piecesOf));
}

/** Cuts the time at each start and end, and adds up the pieces that are taken in each part. */
export function listTakenPieces(demands: readonly Demand[]): (Slot & Required<Pieces>)[] {
  const changes = new Map<Instant, number>();
  for (const demand of demands.filter(({ start, end }) => start < end)) {
    addTo(changes, demand.start, piecesOf(demand));
    addTo(changes, demand.end, -piecesOf(demand));
  }
  const times = [...changes.keys()].filter((time) => changes.get(time) !== 0).sort();
  let pieces = 0;
  return times.flatMap((start, index) => {
    const end = times[index + 1];
    pieces += changes.get(start) ?? 0;
    return end ? { start, end, pieces } : [];
  });
}

/** The most pieces that are taken at the same moment. A use without any duration counts too, but only by itself. */
export const countPeak = (demands: readonly Demand[]): number =>
  [...demands, ...listTakenPieces(demands)].reduce((most, demand) => Math.max(most, piecesOf(demand)), 0);

/** Whether these entries of the calendar, or uses, leave too few pieces. All of them must overlap the wanted time. */
export function areTooFewLeft(asset: Stock, wanted: Demand, others: readonly (Block | Demand)[]): boolean {
  // Other entries than bookings, such as maintenance, block all pieces.
  const takesAll = others.some((entry) => 'of' in entry && entry.of !== 'BOOKING');
  const isShortFrom = (from: Instant, rest: readonly Demand[]) =>
    countPeak(rest) + piecesOf(wanted) > countPiecesAt(asset, from);
  const lowerings = (asset.formerPieces ?? []).filter(({ until }) => wanted.start < until && until < wanted.end);
  const isShortLater = lowerings.some(({ until }) =>
    isShortFrom(
      until,
      others.filter(({ end }) => end > until),
    ),
  );
  return takesAll || isShortFrom(wanted.start, others) || isShortLater;
}

/** The bookings whose pieces were handed over, and are not back. */
export const listUsesInHand = ({ bookings }: Pick<Asset, 'bookings'>): Booking[] => [
  ...bookings.valueSeq().filter(({ status }) => status === 'IN_USE'),
];

export const listOverdueUses = (asset: Asset, now: Instant): Booking[] =>
  listUsesInHand(asset).filter(({ end }) => end <= now);

/** Lists what else needs pieces in this time. Nobody knows when overdue ones will be back, so they count for all of it. */
export function listOtherDemands(asset: Asset, { bookingId }: Booking, { start, end }: Slot, now: Instant): Demand[] {
  const overdue = listOverdueUses(asset, now);
  const leftOut = [bookingId, ...overdue.map((use) => use.bookingId)];
  const blocks = blocksWithin(asset.calendar, { start, end }).filter(({ id }) => !leftOut.includes(id));
  return [...blocks, ...overdue.map((use) => ({ start, end, pieces: piecesOf(use) }))];
}

/** Whether these uses, which all run at the same time, leave too few pieces for the booking. */
export const areTooManyOut = (asset: Stock, booking: Booking, uses: readonly Booking[]): boolean =>
  uses.length > 0 && sumBy([...uses, booking], piecesOf) > countPiecesAt(asset, booking.start);

/** Lists the uses in this time, even after their booked end. Each has its real times, and lasts `until` if it runs. */
export function listUsesWithin({ bookings }: Asset, time: Slot, until = time.end): Booking[] {
  const uses: Booking[] = [];
  for (const booking of bookings.values()) {
    if (!booking.usage) continue;
    const realTime = { start: booking.usage.handedOverAt, end: booking.usage.returnedAt ?? until };
    if (overlap(realTime, time)) uses.push({ ...booking, ...realTime });
  }
  return uses;
}

/** Lists the other uses in this time, if they left too few pieces for the booking. */
export function listUsesInTheWay(asset: Asset, booking: Booking, time: Slot): Booking[] {
  const others = listUsesWithin(asset, time).filter(({ bookingId }) => bookingId !== booking.bookingId);
  return areTooFewLeft(asset, { ...booking, ...time }, others) ? others : [];
}

export const wasHeldByOthers = (asset: Asset, booking: Booking, time: Slot): boolean =>
  listUsesInTheWay(asset, booking, time).length > 0;
