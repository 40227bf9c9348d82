// Keeps the downtimes and the maintenance of an asset up to date. Both are stored as "blocks": entries other than
// bookings that occupy the asset's time.
import { sealedAt } from '@jointly/kernel';
import { withChange, type Change } from '@jointly/projections';
import { dataWithSealPlaces, documentsUnchanged } from '../../documents';
import type { BlockDocument, MaintenanceDocument } from '../block-documents';
import type { AssetTables } from '../tables';
import { type AssetFolds, type EventOfType, updateAssetDetails } from './update';

export const upkeepFolds = {
  DowntimeReported: (event, { blocks }) => {
    const { downtimeId: id, reportedBy: reportedById, ...downtime } = dataWithSealPlaces(event);
    const started = { of: 'DOWNTIME', id, ...downtime, end: null, reportedById, takesTime: true } as const;
    blocks.put([downtime.assetId, id], { ...started, ...firstRecorded(event) });
  },
  // A reported breakdown is listed with the damages, which competitors don't see. It becomes a downtime once somebody
  // confirms it.
  BreakdownReported: (event, tables) => {
    const { downtimeId: id, bookingId, summary } = dataWithSealPlaces(event);
    const damage = { id, bookingId, summary, reportedById: event.metadata.actor, at: event.occurredAt };
    updateAssetDetails(event, tables, ({ damages }) => ({ damages: [...damages, damage] }));
  },
  DowntimeEnded: (event, tables) => {
    const { assetId, downtimeId, end } = event.data;
    // A breakdown that nobody confirmed has no block.
    if (tables.blocks.get([assetId, downtimeId])) updateBlock<'DOWNTIME'>(event, downtimeId, tables, { end });
  },
  MaintenancePlanSet: documentsUnchanged,
  MaintenanceFellDue: documentsUnchanged,
  MaintenanceScheduled: (event, { blocks }) => {
    const { maintenanceId: id, ...scheduled } = event.data;
    const planned = {
      of: 'MAINTENANCE',
      id,
      ...scheduled,
      status: 'SCHEDULED',
      completedAt: null,
      takesTime: true,
    } as const;
    blocks.put([scheduled.assetId, id], { ...planned, ...firstRecorded(event) });
  },
  MaintenanceMoved: (event, tables) => {
    const { maintenanceId, start, end } = event.data;
    updateBlock<'MAINTENANCE'>(event, maintenanceId, tables, { start, end });
  },
  MaintenanceCancelled: (event, tables) =>
    updateBlock<'MAINTENANCE'>(event, event.data.maintenanceId, tables, {
      status: 'CANCELLED',
      takesTime: false,
    }),
  MaintenanceRecordWithdrawn: (event, tables) =>
    updateBlock<'MAINTENANCE'>(event, event.data.maintenanceId, tables, {
      status: 'CANCELLED',
      takesTime: false,
      completedAt: null,
    }),
  MaintenanceCompleted: (event, tables) =>
    event.data.maintenanceId === undefined
      ? addUnplanned(event, tables)
      : updateBlock<'MAINTENANCE'>(event, event.data.maintenanceId, tables, (planned) => asCompleted(planned, event)),
} satisfies AssetFolds;

type Kind = BlockDocument['of'];
type Block<Of extends Kind> = Extract<BlockDocument, { of: Of }>;

/** Changes a downtime, maintenance or a joint run. Their ids are never equal, so the id alone finds the document. */
export const updateBlock = <Of extends Kind>(
  { data, recordedAt }: EventOfType & { readonly data: { readonly assetId: string } },
  id: string,
  { blocks }: AssetTables,
  change: Change<Block<Of>>,
): void =>
  blocks.update([data.assetId, id], (block) => ({
    ...withChange(block as Block<Of>, change),
    changedAt: recordedAt,
  }));

/** The fields that a new document gets from its first event. */
export const firstRecorded = ({ recordedAt: changedAt, sequence: since }: EventOfType) => ({ changedAt, since });

/** Returns the changes for completed maintenance. If it ends early, it frees the rest of its time. */
function asCompleted(
  { start, end }: Pick<MaintenanceDocument, 'start' | 'end'>,
  event: EventOfType<'MaintenanceCompleted'>,
) {
  const { at, note } = event.data;
  const hasBegun = at > start;
  const endsEarly = hasBegun && at < end;
  return {
    status: 'COMPLETED',
    takesTime: hasBegun,
    end: endsEarly ? at : end,
    completedAt: at,
    ...(note !== undefined && { note: sealedAt(note, event) }),
  } as const;
}

/** Maintenance that was not planned has no id of its own, so it gets the event's. It occupies no time. */
function addUnplanned(event: EventOfType<'MaintenanceCompleted'>, { blocks }: AssetTables): void {
  const { assetId, at } = event.data;
  const slot = { start: at, end: at };
  const block = {
    of: 'MAINTENANCE',
    id: event.eventId,
    assetId,
    title: null,
    ...slot,
    ...asCompleted(slot, event),
  } as const;
  blocks.put([assetId, event.eventId], { ...block, ...firstRecorded(event) });
}
