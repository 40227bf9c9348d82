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
 * Counts the minutes of a period in which the asset was out of service, for this booking's bill. A downtime that began
 * after the booking's end is not counted, since the asset should have been back by then. A downtime that only people of
 * the booking's own enterprise reported is not counted either, since nobody may lower their own bill.
 */
export function countDowntimeMinutes(asset: Asset, booking: Booking, { start, end }: Slot): number {
  let countedUntil = start;
  let minutes = 0;
  // Reports may overlap if they were recorded later.
  for (const downtime of downtimesUntil(asset, end).sortBy((period) => period.start)) {
    if (allActForEnterprise(asset, booking, downtime.reporters)) continue;
    const periodToCount = { start: latest(downtime.start, countedUntil), end: earliest(downtime.end, end) };
    if (downtime.start >= booking.end || periodToCount.start >= periodToCount.end) continue;
    minutes += Math.ceil(minutesOf(periodToCount));
    countedUntil = periodToCount.end;
  }
  return minutes;
}

/**
 * Returns the past downtimes, and the present one as if it ended at `now`. The present one is left out if only the
 * asset's user has reported it.
 */
export const downtimesUntil = ({ pastDowntimes, downtime }: Asset, now: Instant) =>
  downtime && !downtime.isUnconfirmed
    ? pastDowntimes.push({ start: downtime.start, end: now, reporters: downtime.reporters })
    : pastDowntimes;
