// The parts of a shared asset with which `viewerActions` tries commands.
import { sortBy, uniq } from 'es-toolkit';
import type { Asset } from '@jointly/domain';
import { groupBy, oncePerState } from '@jointly/kernel';
import type { FurtherParts } from '../joint-actions/kind';

/** The bookings by their start, in groups for which the same commands are possible. */
const groupBookings = oncePerState((bookings: Asset['bookings']) => {
  const sorted = sortBy([...bookings.values()], ['start']);
  const groups = groupBy(sorted, ({ status, dispute, isFromLogbook, excused, bill, blamedBy }) =>
    [status, dispute, isFromLogbook, excused, Boolean(bill), Boolean(blamedBy)].join(),
  );
  return [...groups.values()];
});

/** An asset can have thousands of bookings, so only the earliest and the latest of each group are tried. */
function listBookings({ bookings }: Asset, member: string | undefined) {
  return groupBookings(bookings)
    .map((group) => (member ? group.filter(({ enterpriseId }) => enterpriseId === member) : group))
    .flatMap((group) => uniq([...group.slice(-3), ...group.slice(0, 2)]))
    .map(({ bookingId, enterpriseId }) => ({ bookingId, enterpriseId }));
}

export const assetParts: FurtherParts<Asset> = {
  bookingId: listBookings,
  costId: ({ costs }) => costs.keys(),
  damageId: ({ damages }) => damages?.keys(),
  maintenanceId: ({ maintenance, lastMaintenance }) => [
    ...(lastMaintenance ? [lastMaintenance.maintenanceId] : []),
    ...maintenance.keys(),
  ],
  readingId: ({ readings }) =>
    readings
      .toSeq()
      .reverse()
      .map(({ readingId }) => readingId),
  runId: ({ runs }) =>
    runs
      .sortBy(({ start }) => start)
      .reverse()
      .keys(),
};
