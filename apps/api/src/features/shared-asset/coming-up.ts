import { uniq } from 'es-toolkit';
import { indexBy } from '@jointly/kernel';
import type { FindAppointments } from '../joint-actions/appointment';
import { searchLimit } from '../joint-actions/tasks';

/** Finds the bookings for a member's list "Coming up": those that are confirmed or in use, and have not ended. */
export const findNextBookings: FindAppointments = async (enterprise, models) => {
  const filter = { enterprise, statuses: ['CONFIRMED', 'IN_USE'] } as const;
  const { entries } = await models.bookings.bookings({ first: searchLimit }, filter);
  const bookings = entries.filter(({ end }) => end > models.clock.now());
  const assets = indexBy(await models.sharedAssets.assetsById(uniq(bookings.map(({ assetId }) => assetId))), 'id');
  return bookings.map(({ id: subjectId, assetId, start: at }) => {
    return { kind: 'BOOKING', subjectId, title: assets.get(assetId)?.title ?? '', at };
  });
};
