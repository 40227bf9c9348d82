// When an asset was out of service. Nobody pays for this time.
import { earliest, latest, type Instant, type PersonId } from '@jointly/kernel';
import type { Slot } from '../events/schemas';
import type { Asset, Booking } from './asset';
import { minutesOf } from './bookings';

/**
 * Whether all these people act for the enterprise of a booking. A downtime that only such people reported does not
 * lower that enterprise's bill or fee.
 */
export const allActForEnterprise = (
  { delegates }: Asset,
  { enterpriseId }: Booking,
  people: readonly PersonId[],
): boolean => people.every((person) => delegates.get(enterpriseId)?.has(person));

/**
 * The minutes of this time in which the asset was out of service. A downtime that began after the booking's end is not
 * counted, since the asset should have been back by then. Nor is one that only people of the booking's own enterprise
 * reported, since nobody lowers their own bill.
 */
export function countDowntimeMinutes(asset: Asset, booking: Booking, { start, end }: Slot): number {
  let countedUntil = start;
  let minutes = 0;
  // Reports may overlap if they were recorded later.
  for (const downtime of downtimesUntil(asset, end).sortBy((period) => period.start)) {
    if (allActForEnterprise(asset, booking, downtime.reporters)) continue;
    const counted = { start: latest(downtime.start, countedUntil), end: earliest(downtime.end, end) };
    if (downtime.start >= booking.end || counted.start >= counted.end) continue;
    minutes += Math.ceil(minutesOf(counted));
    countedUntil = counted.end;
  }
  return minutes;
}

/** All downtimes that lower bills. The present one lasts at least until `now`. */
export const downtimesUntil = ({ pastDowntimes, downtime }: Asset, now: Instant) =>
  downtime && !downtime.isUnconfirmed
    ? pastDowntimes.push({ start: downtime.start, end: now, reporters: downtime.reporters })
    : pastDowntimes;
