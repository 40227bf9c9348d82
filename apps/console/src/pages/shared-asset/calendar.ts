// Reads the weeks of an asset's calendar that its page has loaded.
import type { Asset } from './asset.query';
import { clipSlots, listEndSlots, type Slot } from './hours';
import { hasPieces } from './pieces';

export const listCalendarDays = ({ week, weekAfter, thirdWeek }: Asset) => [
  ...week.days,
  ...weekAfter.days,
  ...thirdWeek.days,
];

/** Lists the opening times in which a booking that runs at `from` could end, if nothing else took the asset. */
export function listOpenEndSlots(asset: Asset, from: string): Slot[] {
  const openTimes = listCalendarDays(asset).flatMap((day) => day.open);
  return listEndSlots(from, openTimes, () => asset.rules.canBeKeptOvernight === true);
}

/** Lists the free times in which a booking that begins at `from` can end. */
export function listFreeEndSlots(asset: Asset, from: string): Slot[] {
  const days = listCalendarDays(asset);
  // Bookings overnight may leave enough pieces. Saving the form checks that.
  const entries = days.flatMap((day) => day.entries).filter(({ of }) => of !== 'BOOKING' || !hasPieces(asset));
  const freeTimes = days.flatMap((day) => day.free);
  return listEndSlots(
    from,
    freeTimes,
    (gap) => asset.rules.canBeKeptOvernight === true && clipSlots(entries, gap).length === 0,
  );
}

/** Whether the calendar shows that nobody can fetch or return the asset at this time. */
export function isClosedAt(asset: Asset, time: string): boolean {
  const includesTime = ({ start, end }: Slot) => start <= time && time <= end;
  const days = listCalendarDays(asset).filter(({ span }) => includesTime(span));
  return days.length > 0 && !days.some(({ open }) => open.some(includesTime));
}
