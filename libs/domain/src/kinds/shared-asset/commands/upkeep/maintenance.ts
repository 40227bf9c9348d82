// Plans and records maintenance. Nothing can be booked while it is due.
import { accept, ifSet, defineIdKind, optional, described, type Instant } from '@jointly/kernel';
import { findFirstRefusal } from '../../../../framework/first-refusal';
import { noSuch } from '../../../../framework/refusals';
import { requiresRole } from '../../../../authority';
import { idSchema, instantSchema, nameSchema, reasonSchema, type FieldValues } from '../../../../framework/schemas';
import { blocksWithin } from '../../state/calendar';
import { MaintenancePlanSet, type SharedAssetEvent } from '../../events';
import { displaceBookings, withPromotions } from '../../rules/freeing';
import { fitsTheMeter } from '../../rules/meter';
import { refusal } from '../../refusals';
import {
  isCommissioned,
  isCustodianOrCoordinator,
  ownUseRefusal,
  type AssetRule,
  lookUpUsers,
} from '../../rules/asset';
import { readingSchema, slotSchema, type Slot } from '../../events/schemas';
import type { Asset } from '../../state/asset';
import { displacementRefusal, withDueMaintenance } from '../../rules/upkeep';
import { assetCommand } from '../asset-command';
import { spanRefusal } from './downtime';
import { isUpcoming } from '../../state/bookings';
import { meterReadEvent } from '../use/meter';

export const newMaintenanceId = defineIdKind('maintenance');

const { everyUnits, everyDays, lastReading } = MaintenancePlanSet.schema.properties;
const plan = {
  everyUnits,
  everyDays,
  lastDoneAt: optional(
    instantSchema,
    'When it was last maintained. Absent to keep the start of the previous plan, or to start now.',
  ),
  lastReading,
};
type Plan = FieldValues<typeof plan>;

const isPossiblePlan: AssetRule<Plan> = ({ meterUnit }, { data, now }) => {
  if (data.everyUnits === undefined && data.everyDays === undefined) return refusal('PLAN_EMPTY');
  const needsMeter = data.everyUnits !== undefined || data.lastReading !== undefined;
  if (needsMeter && meterUnit === undefined) return refusal('NO_METER', { field: 'everyUnits' });
  if (data.everyUnits === '0') return refusal('QUANTITY_NOT_POSITIVE', { field: 'everyUnits' });
  return data.lastDoneAt === undefined || data.lastDoneAt <= now
    ? undefined
    : refusal('OCCURRED_IN_THE_FUTURE', { field: 'lastDoneAt' });
};

// A decision that can make maintenance due uses `withDueMaintenance`. A decision that frees time ends with
// `withPromotions`, which gives the time to enterprises on the waiting list.

/** Sets the intervals of maintenance. If an interval has passed already, maintenance is due at once. */
export const SetMaintenancePlan = assetCommand({
  type: 'SetMaintenancePlan',
  description:
    'A coordinator sets when maintenance is due: by the meter or by date, whichever comes first. One person is enough: it changes no money, rights or evidence.',
  fields: plan,
  allowed: [requiresRole('COORDINATOR')],
  rules: [isCommissioned, isPossiblePlan],
  decide: ({ now, data }, asset) => {
    const lastDoneAt = data.lastDoneAt ?? asset.plan?.lastDoneAt ?? now;
    const lastReading = data.lastReading ?? asset.plan?.lastReading ?? readingAt(asset, now);
    const lastDone = { lastDoneAt, ...ifSet({ lastReading }) };
    return accept(...withDueMaintenance(asset, [{ type: 'MaintenancePlanSet', data: { ...data, ...lastDone } }], now));
  },
});

/** Returns the last known value of the meter at this time. */
const readingAt = ({ readings }: Asset, moment: Instant): string | undefined =>
  readings.findLast(({ at }) => at <= moment)?.value;

const isInTheFuture: AssetRule<Slot> = (_asset, { data, now }) => {
  if (data.start < now) return refusal('IN_THE_PAST');
  return data.end > data.start ? spanRefusal(data, 'end') : refusal('ENDS_BEFORE_IT_STARTS', { start: data.start });
};

const overlapsNoUseOrMaintenance: AssetRule<Slot> = (asset, { data }) => {
  const isInUse = (id: string) => asset.bookings.get(id)?.status === 'IN_USE';
  const obstacle = blocksWithin(asset.calendar, data).find(
    ({ id, of: blockKind }) => isInUse(id) || blockKind === 'DOWNTIME' || blockKind === 'MAINTENANCE',
  );
  if (!obstacle) return undefined;
  return isInUse(obstacle.id)
    ? refusal('ASSET_IN_HAND', { instead: `Choose a start from ${obstacle.end} on.`, field: 'start' })
    : refusal('MAINTENANCE_OVERLAPS', { end: obstacle.end });
};

/** One command can displace only a limited number of bookings. */
const displacesNotTooMany: AssetRule<Slot> = (asset, { data }) =>
  displacementRefusal(asset, data, {
    field: 'end',
    instead: 'Schedule it for a shorter time, and then the rest.',
  });

/**
 * Custodians can't displace a booking of their own enterprise after its cut-off. Otherwise they could avoid the fee for
 * a late release or a no-show.
 */
const displacesNoOwnLateBooking: AssetRule<Slot, object> = (asset, { actor, data }, known) =>
  findFirstRefusal(blocksWithin(asset.calendar, data), ({ id }) => {
    const booking = asset.bookings.get(id);
    return booking?.cutOffPassed && isUpcoming(booking) ? ownUseRefusal(asset, booking, actor, known) : undefined;
  });

export const isTimeForMaintenance: AssetRule<Slot, object> = (asset, command, known) =>
  findFirstRefusal(
    [isInTheFuture, overlapsNoUseOrMaintenance, displacesNoOwnLateBooking, displacesNotTooMany],
    (rule) => rule(asset, command, known),
  );

export const ScheduleMaintenance = assetCommand({
  type: 'ScheduleMaintenance',
  description:
    'A custodian or coordinator schedules maintenance. Bookings in that time are displaced. One person is enough: upkeep can’t wait, and it frees nobody’s own firm of a fee.',
  fields: { title: described(nameSchema, 'The planned work.'), ...slotSchema.properties },
  lookupsOf: lookUpUsers,
  rules: [isCustodianOrCoordinator, isCommissioned, isTimeForMaintenance],
  decide: ({ id, now, data }, asset) => {
    const maintenanceId = newMaintenanceId(id);
    const events: SharedAssetEvent[] = [
      { type: 'MaintenanceScheduled', data: { ...data, maintenanceId } },
      ...displaceBookings(asset, data, now, 'MAINTENANCE', maintenanceId),
    ];
    return accept(...withPromotions(asset, events, now));
  },
});

export const isScheduled: AssetRule<{ readonly maintenanceId?: string }> = (
  { maintenance },
  { data: { maintenanceId } },
) =>
  maintenanceId === undefined || maintenance.has(maintenanceId) ? undefined : noSuch('maintenance', 'maintenanceId');

export const CancelMaintenance = assetCommand({
  type: 'CancelMaintenance',
  description:
    'A custodian or coordinator cancels scheduled maintenance. Its time is free again. One person is enough: upkeep can’t wait, and it frees nobody’s own firm of a fee.',
  fields: { maintenanceId: described(idSchema, 'The scheduled maintenance.') },
  rules: [isCustodianOrCoordinator, isScheduled],
  decide: ({ now, data }, asset) => {
    const events = withDueMaintenance(asset, [{ type: 'MaintenanceCancelled', data }], now);
    return accept(...withPromotions(asset, events, now));
  },
});

export const CompleteMaintenance = assetCommand({
  type: 'CompleteMaintenance',
  mayBeRecordedLater: true,
  description:
    'A custodian or coordinator records that maintenance was done at `occurredAt`. The next one is counted from then. One person is enough: upkeep can’t wait, and it frees nobody’s own firm of a fee.',
  fields: {
    maintenanceId: optional(idSchema, 'The scheduled maintenance. Absent if it was not scheduled.'),
    reading: optional(readingSchema, 'The meter reading.'),
    note: optional(reasonSchema, 'What was done and found.'),
  },
  rules: [
    isCustodianOrCoordinator,
    isCommissioned,
    isScheduled,
    // Unlike at a return, the reading is optional. `fitsTheMeter` uses no lookups.
    (asset, command) => (command.data.reading === undefined ? undefined : fitsTheMeter(asset, command, {})),
  ],
  decide: (command, asset) => {
    const { now, actor, occurredAt: at, data } = command;
    const reading = data.reading ?? readingAt(asset, at);
    const completion = { ...data, at, doneBy: actor, ...ifSet({ reading }) };
    const events: SharedAssetEvent[] = [
      ...(data.reading === undefined ? [] : [meterReadEvent(asset, command, data.reading)]),
      { type: 'MaintenanceCompleted', data: completion },
    ];
    return accept(...withPromotions(asset, withDueMaintenance(asset, events, now), now));
  },
});
