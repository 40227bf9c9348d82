// Whether a use that is entered later fits what is on record, and how a wrong one is withdrawn.
import {
  Decimal,
  earliest,
  ifSet,
  quantityFromDecimal,
  type Quantity,
  type Instant,
  type Refusal,
} from '@jointly/kernel';
import { exactAmount } from '../../../framework/price';
import { amountRefusal } from '../../../joint-action/amounts';
import type { SharedAssetEvent } from '../events';
import type { Demand, Slot } from '../events/schemas';
import { refusal } from '../refusals';
import type { Asset, Booking, Tariff } from '../state/asset';
import { bookingIds, minutesOf } from '../state/bookings';
import { blocksWithin } from '../state/calendar';
import { areTooFewLeft, listUsesWithin } from '../state/pieces';
import { piecesRefusal } from './slots';
import { usesKeptSince } from '../state/old-bookings';
import { tariffAt } from '../state/tariffs';
import { onBooking } from './asset';
import { billEvents } from './billing';

export const useIsOver = onBooking(({ status }) =>
  status === 'RETURNED' || status === 'BILLED' ? undefined : refusal('NOT_RETURNED', { status }),
);

/**
 * Returns the events that withdraw a use. A billed use is first billed again as excused, which makes its amount zero
 * and so refunds the charge.
 */
export const withdrawalEvents = (asset: Asset, use: Booking, now: Instant, reason?: string): SharedAssetEvent[] => [
  ...(use.bill ? billEvents(asset, { ...use, excused: true }, now) : []),
  { type: 'UseWithdrawn', data: { ...bookingIds(asset, use), ...ifSet({ reason }) } },
];

const longestUseDays = 92;
const minutesPerDay = 1440;

/**
 * Returns a refusal if the enterprise can't have had the asset in this time. A downtime is no obstacle, since the asset
 * may have broken down during the use.
 * @param bookedEnd for a booked use. After it, the use may reach into a booking whose member had to wait.
 */
export function pastTimeRefusal(asset: Asset, time: Demand, now: Instant, bookedEnd = time.end): Refusal | undefined {
  const { acquisition, commissionedAt = now, calendar } = asset;
  const arrivedAt = earliest(acquisition?.acquiredAt ?? commissionedAt, commissionedAt);
  if (time.end <= time.start) return refusal('ENDS_BEFORE_IT_STARTS', { start: time.start, field: 'endsAt' });
  if (minutesOf(time) > longestUseDays * minutesPerDay)
    return refusal('TOO_LONG', { most: `${longestUseDays} days`, field: 'endsAt' });
  if (time.start < usesKeptSince(now) || time.end <= arrivedAt) return refusal('USE_TOO_LONG_AGO');
  const blocks = blocksWithin(calendar, time).filter(({ of: blockKind, start }) =>
    blockKind === 'BOOKING' ? start < bookedEnd : blockKind !== 'DOWNTIME',
  );
  // A use can last beyond its booked end, which the calendar does not show.
  const isTaken = areTooFewLeft(asset, time, blocks) || areTooFewLeft(asset, time, listUsesWithin(asset, time, now));
  return piecesRefusal(asset, time) ?? (isTaken ? refusal('USE_OVERLAPS') : undefined);
}

/** Returns a refusal if these units would cost a member or a non-member more than the largest possible amount. */
function unitsRefusal({ basis, member, nonMember }: Tariff, units: Quantity): Refusal | undefined {
  if (basis !== 'METER') return undefined;
  return (
    amountRefusal(exactAmount(member, units), 'lastReading') ??
    amountRefusal(exactAmount(nonMember, units), 'lastReading')
  );
}

interface Readings {
  readonly firstReading?: string;
  readonly lastReading?: string;
}

/**
 * Returns a refusal if the meter readings of a past use are missing or impossible. They are required only if the price
 * is by the meter. They have to lie between the readings before and after the use.
 */
export function pastReadingsRefusal(asset: Asset, time: Slot, { firstReading, lastReading }: Readings) {
  const { meterUnit: unit, readings } = asset;
  const isRead = firstReading !== undefined || lastReading !== undefined;
  if (!isRead && tariffAt(asset, time.start)?.basis !== 'METER') return undefined;
  if (unit === undefined) return refusal('NO_METER', { field: 'firstReading' });
  if (firstReading === undefined) return refusal('READING_NEEDED', { unit, field: 'firstReading' });
  if (lastReading === undefined) return refusal('READING_NEEDED', { unit, field: 'lastReading' });
  const first = new Decimal(firstReading);
  const last = new Decimal(lastReading);
  if (last.lt(first)) return refusal('READING_FALLS', { value: firstReading, at: time.start, field: 'lastReading' });
  const tariff = tariffAt(asset, time.start);
  const priceRefusal = tariff && unitsRefusal(tariff, quantityFromDecimal(last.minus(first), unit));
  return priceRefusal ?? outOfOrderRefusal(readings, time, first, last);
}

/**
 * Returns a refusal if the use's first and last readings contradict the recorded ones. A meter only rises. So readings
 * before the use can't be above `first`, those after it can't be below `last`, and those during it lie between the two.
 */
function outOfOrderRefusal(readings: Asset['readings'], use: Slot, first: Decimal, last: Decimal) {
  const tooHighReading = readings.findLast(({ at, value }) => {
    const highestPossible = at <= use.start ? first : last;
    return at < use.end && highestPossible.lt(value);
  });
  if (tooHighReading)
    return refusal('READING_FALLS', { value: tooHighReading.value, at: tooHighReading.at, field: 'firstReading' });
  const tooLowReading = readings.find(({ at, value }) => {
    const lowestPossible = at >= use.end ? last : first;
    return at > use.start && lowestPossible.gt(value);
  });
  return (
    tooLowReading &&
    refusal('READING_ABOVE_NEXT', { value: tooLowReading.value, at: tooLowReading.at, field: 'lastReading' })
  );
}
