// When maintenance is due, and how many bookings one decision may displace.
import { daysAfter, latest, type Deadline, type Instant, type Refusal } from '@jointly/kernel';
import { isUpcoming } from '../state/bookings';
import { overlap } from '../state/calendar';
import { isUnderway } from '../state/phase';
import type { SharedAssetEvent } from '../events';
import { refusal } from '../refusals';
import { stateAfter } from './freeing';
import type { Slot } from '../events/schemas';
import type { Asset } from '../state/asset';
import { isIntervalUsedUp } from '../state/wear';

/**
 * Returns the time at which maintenance falls due by date. Scheduled maintenance postpones that time until its own end.
 * The result is undefined if the plan has no interval in days, or if maintenance is due already.
 */
function dueByDate({ status, plan, maintenance }: Asset): Instant | undefined {
  if (status === 'RETIRED' || !plan) return undefined;
  if (plan.due || plan.everyDays === undefined) return undefined;
  let dueAt = daysAfter(plan.lastDoneAt, plan.everyDays);
  for (const scheduledMaintenance of maintenance.values()) dueAt = latest(dueAt, scheduledMaintenance.end);
  return dueAt;
}

export function upkeepDeadlines(asset: Asset): Deadline[] {
  const due = dueByDate(asset);
  return due === undefined ? [] : [{ name: 'maintenance', due }];
}

export const maintenanceDueEvents = ({ assetId }: Asset, cause: 'DATE' | 'METER'): SharedAssetEvent[] => [
  { type: 'MaintenanceFellDue', data: { assetId, cause } },
];

/** Records that maintenance is due by the meter or by date, unless this is recorded already. */
export function eventsIfMaintenanceIsDue(asset: Asset, now: Instant): SharedAssetEvent[] {
  const date = dueByDate(asset);
  if (date !== undefined && date <= now) return maintenanceDueEvents(asset, 'DATE');
  // Planned maintenance postpones this until its planned end.
  if (!isDueByMeter(asset) || asset.maintenance.some(({ end }) => end > now)) return [];
  return maintenanceDueEvents(asset, 'METER');
}

/** Returns the events, followed by `MaintenanceFellDue` if maintenance is due after them. */
export const withDueMaintenance = (
  asset: Asset,
  events: readonly SharedAssetEvent[],
  now: Instant,
): SharedAssetEvent[] => [...events, ...eventsIfMaintenanceIsDue(stateAfter(asset, events, now), now)];

const isDueByMeter = (asset: Asset): boolean =>
  asset.status === 'SHARED' && asset.plan !== undefined && !asset.plan.due && isIntervalUsedUp(asset.plan, asset);

/**
 * The most bookings that one command can displace. Each is offered other times, and a store accepts only a limited size
 * in one append.
 */
const mostDisplaced = 200;

/** The refusal if the time contains too many bookings to displace at once; `instead` says what to do. */
export function displacementRefusal(asset: Asset, slot: Slot, { field, instead }: Remedy): Refusal | undefined {
  const bookings = asset.bookings.count((booking) => isUpcoming(booking) && overlap(booking, slot));
  const displacedCount = bookings + asset.runs.count((run) => isUnderway(run) && overlap(run, slot));
  return displacedCount <= mostDisplaced
    ? undefined
    : refusal('TOO_MANY_BOOKINGS', { hit: displacedCount, most: mostDisplaced, instead, field });
}

interface Remedy {
  readonly field: string;
  readonly instead: string;
}
