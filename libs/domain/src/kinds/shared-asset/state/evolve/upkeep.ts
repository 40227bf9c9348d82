// How downtimes and maintenance change the state of an asset.
import { uniq, omit, pick } from 'es-toolkit';
import { ifSet, type EventOf } from '@jointly/kernel';
import { getOrThrow } from '../../../../framework/get-or-throw';
import type { FoldTable } from '../../../../framework/fold-table';
import { withoutBlock, withBlock, type Block } from '../calendar';
import type { Asset, Downtime, Maintenance, MaintenancePlan, SharedAssetState } from '../asset';
import type * as upkeepEvents from '../../events/upkeep';
import { downtimesUntil } from '../downtimes';
import { addDelegate } from '../../../../authority/delegates';

export const upkeepFolds: FoldTable<SharedAssetState, EventOf<typeof upkeepEvents>> = {
  // A new report replaces the present downtime, for example with a later expected end.
  DowntimeReported: (asset, { data: { downtimeId, start, expectedEndAt, reportedBy, actsFor = [] } }) => {
    // `actsFor` lists the enterprises that the reporter acts for. The reporter is remembered as their delegate.
    const delegates = actsFor.reduce(
      (knownDelegates, id) => addDelegate(knownDelegates, id, reportedBy),
      asset.delegates,
    );
    const reporters = uniq([...(asset.downtime?.reporters ?? []), reportedBy]);
    return withDowntime(withoutDowntime({ ...asset, delegates }), { downtimeId, start, expectedEndAt, reporters });
  },
  // The asset's user reports a breakdown. Nobody knows how long it will last, so it blocks no time in the calendar.
  BreakdownReported: (asset, { data: { downtimeId }, occurredAt: start, metadata }) => ({
    ...asset,
    downtime: { downtimeId, start, expectedEndAt: start, reporters: [metadata.actor], isUnconfirmed: true },
  }),
  DowntimeEnded: (asset, { data: { end } }) => ({
    ...withoutDowntime(asset),
    pastDowntimes: downtimesUntil(asset, end),
  }),
  MaintenancePlanSet: (asset, { data: { assetId: _, ...plan } }) => ({ ...asset, plan: { ...plan, due: null } }),
  MaintenanceFellDue: (asset, { data }) => withPlan(asset, { due: data.cause }),
  MaintenanceScheduled: (asset, { data }) => withMaintenance(asset, data),
  MaintenanceMoved: (asset, { data }) => withMaintenance(withoutMaintenance(asset, data.maintenanceId), data),
  MaintenanceCancelled: (asset, { data }) => withoutMaintenance(asset, data.maintenanceId),
  // Maintenance that was not scheduled has the id of its event.
  MaintenanceCompleted: (asset, { data: { maintenanceId, at, reading }, eventId }) => {
    const assetAfter = maintenanceId === undefined ? asset : withoutMaintenance(asset, maintenanceId);
    const planBefore = asset.plan && pick(asset.plan, ['lastDoneAt', 'lastReading']);
    const lastMaintenance = { maintenanceId: maintenanceId ?? eventId, ...ifSet({ planBefore }) };
    return withPlan(
      { ...assetAfter, lastMaintenance },
      { lastDoneAt: at, due: null, ...ifSet({ lastReading: reading }) },
    );
  },
  MaintenanceRecordWithdrawn: ({ lastMaintenance, ...asset }) => {
    const { planBefore } = lastMaintenance ?? {};
    return asset.plan && planBefore
      ? { ...asset, plan: { ...omit(asset.plan, ['lastReading']), ...planBefore } }
      : asset;
  },
};

const downtimeBlock = ({ downtimeId: id, start, expectedEndAt: end }: Downtime): Block => ({
  id,
  of: 'DOWNTIME',
  start,
  end,
});

const withDowntime = (asset: Asset, downtime: Downtime): Asset => ({
  ...asset,
  downtime,
  calendar: withBlock(asset.calendar, downtimeBlock(downtime)),
});

function withoutDowntime({ downtime, ...asset }: Asset): Asset {
  return downtime ? { ...asset, calendar: withoutBlock(asset.calendar, downtimeBlock(downtime)) } : asset;
}

const maintenanceBlock = ({ maintenanceId: id, start, end }: Maintenance): Block => ({
  id,
  of: 'MAINTENANCE',
  start,
  end,
});

function withMaintenance(asset: Asset, { maintenanceId, start, end }: Maintenance): Asset {
  const maintenance = { maintenanceId, start, end };
  const assetWithMaintenance = {
    ...asset,
    maintenance: asset.maintenance.set(maintenanceId, maintenance),
    calendar: withBlock(asset.calendar, maintenanceBlock(maintenance)),
  };
  return withPlan(assetWithMaintenance, { due: null });
}

export const withoutMaintenance = (asset: Asset, id: string): Asset => ({
  ...asset,
  maintenance: asset.maintenance.delete(id),
  calendar: withoutBlock(asset.calendar, maintenanceBlock(getOrThrow(asset.maintenance, id))),
});

const withPlan = (asset: Asset, change: Partial<MaintenancePlan>): Asset =>
  asset.plan ? { ...asset, plan: { ...asset.plan, ...change } } : asset;
