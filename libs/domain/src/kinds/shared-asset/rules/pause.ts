// An asset can need a pause between two uses. The pause is no entry of the calendar and no part of a booking, so it is
// neither billed nor counted towards a quota.
import { sortBy } from 'es-toolkit';
import { later } from '@jointly/kernel';
import type { AccessRules, Slot } from '../events/schemas';
import type { Asset } from '../state/asset';
import { blocksWithin, overlap, type Block } from '../state/calendar';

/** Widens a time by the pause before it and the pause after it. */
export const withPauses = ({ start, end }: Slot, { pauseMinutes = 0 }: AccessRules): Slot => ({
  start: later(start, -pauseMinutes * 60_000),
  end: later(end, pauseMinutes * 60_000),
});

/** Lists what keeps a time from being booked, the earliest first. Bookings and joint runs include their pauses. */
export function listObstacles({ calendar, rules }: Pick<Asset, 'calendar' | 'rules'>, slot: Slot): readonly Block[] {
  if (!rules.pauseMinutes) return blocksWithin(calendar, slot);
  const obstacles = blocksWithin(calendar, withPauses(slot, rules))
    .map((block) => (block.of === 'BOOKING' || block.of === 'RUN' ? { ...block, ...withPauses(block, rules) } : block))
    .filter((block) => overlap(block, slot));
  return sortBy(obstacles, ['start']);
}
