import { RecordHandOver, RecordReturn } from '@jointly/domain';
import type { AnyCommandDefinition } from '@jointly/kernel';
import type { AssetDocument, BookingDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { fieldName } from '../../core/graphql/field-name';
import { searchLimit, type ToDo } from '../joint-actions/waiting';
import { refusalNow } from '../../core/queries/refusal';
import type { Viewer } from '../../core/queries/viewer';

/** The assets that the viewer can hand over to members now, or that a member has and gives back to the viewer. */
export async function toHandOverOrReturn(
  assets: readonly AssetDocument[],
  viewer: Viewer,
  models: ReadModels,
): Promise<ToDo[]> {
  const managedAssets = assets.filter(
    ({ custodianIds }) => custodianIds.includes(viewer.person) || viewer.holds('COORDINATOR'),
  );
  return (await Promise.all(managedAssets.map(({ id }) => handOversAndReturnsOf(id, viewer, models)))).flat();
}

async function handOversAndReturnsOf(asset: string, viewer: Viewer, models: ReadModels): Promise<ToDo[]> {
  const { entries } = await models.bookings.bookings(
    viewer.association,
    { first: searchLimit },
    { asset, statuses: ['CONFIRMED', 'IN_USE'] },
  );
  const found = await Promise.all(
    entries.map((booking) =>
      booking.status === 'IN_USE'
        ? task(RecordReturn, booking, booking.end, viewer, models)
        : task(RecordHandOver, booking, booking.noShowAt, viewer, models),
    ),
  );
  return found.flat();
}

async function task(
  definition: AnyCommandDefinition,
  { id: bookingId, assetId, enterpriseId }: BookingDocument,
  dueAt: string,
  viewer: Viewer,
  models: ReadModels,
): Promise<ToDo[]> {
  const refusal = await refusalNow(definition, { assetId, bookingId, enterpriseId }, viewer, models);
  // The meter is read at the hand-over or the return, so its reading is not known yet.
  if (refusal && refusal.code !== 'READING_NEEDED') return [];
  return [{ command: fieldName(definition.type), dueAt, subjectId: bookingId }];
}
