// Scheduled maintenance gets another time, and a wrong record of maintenance is withdrawn.
import { accept, described } from '@jointly/kernel';
import { idSchema } from '../../../../framework/schemas';
import type { SharedAssetEvent } from '../../events';
import { slotSchema, type Slot } from '../../events/schemas';
import { isCustodianOrCoordinator, lookUpUsers, type AssetRule } from '../../rules/asset';
import { displaceBookings, withPromotions } from '../../rules/freeing';
import { withoutMaintenance } from '../../state/evolve/upkeep';
import { assetCommand } from '../asset-command';
import { isScheduled, isTimeForMaintenance } from './maintenance';
import { refusal } from '../../refusals';
import { withDueMaintenance } from '../../rules/upkeep';

/**
 * The new time must be possible for maintenance. It is checked without the moved maintenance, so it may overlap the old
 * time.
 */
const canMoveThere: AssetRule<Slot & { readonly maintenanceId: string }, object> = (asset, command, known) =>
  isTimeForMaintenance(withoutMaintenance(asset, command.data.maintenanceId), command, known);

export const MoveMaintenance = assetCommand({
  type: 'MoveMaintenance',
  description:
    'A custodian or coordinator moves scheduled maintenance. Its old time is free again, and bookings in the new time are displaced. One person is enough: upkeep can’t wait, and it frees nobody’s own firm of a fee.',
  fields: { maintenanceId: described(idSchema, 'The scheduled maintenance.'), ...slotSchema.properties },
  lookupsOf: lookUpUsers,
  rules: [isCustodianOrCoordinator, isScheduled, canMoveThere],
  decide: ({ now, data }, asset) => {
    const { maintenanceId } = data;
    const events: SharedAssetEvent[] = [
      { type: 'MaintenanceMoved', data },
      ...displaceBookings(withoutMaintenance(asset, maintenanceId), data, now, 'MAINTENANCE', maintenanceId),
    ];
    return accept(...withPromotions(asset, events, now));
  },
});

const isLatestRecord: AssetRule<{ readonly maintenanceId: string }> = ({ lastMaintenance }, { data }) =>
  lastMaintenance?.maintenanceId === data.maintenanceId ? undefined : refusal('NOT_LATEST_MAINTENANCE');

export const WithdrawMaintenanceRecord = assetCommand({
  type: 'WithdrawMaintenanceRecord',
  description:
    'A custodian or coordinator withdraws the latest record that maintenance was done. The next one is counted from the one before, and may be due at once. A meter reading stays. One person is enough: upkeep can’t wait, and it frees nobody’s own firm of a fee.',
  fields: { maintenanceId: described(idSchema, 'The maintenance, as the asset lists it.') },
  rules: [isCustodianOrCoordinator, isLatestRecord],
  decide: ({ now, data }, asset) =>
    accept(...withDueMaintenance(asset, [{ type: 'MaintenanceRecordWithdrawn', data }], now)),
});
