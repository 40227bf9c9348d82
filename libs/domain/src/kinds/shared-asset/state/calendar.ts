// The times at which an asset is occupied.
import { List, Map } from 'immutable';
import { range, sortBy } from 'es-toolkit';
import type { Instant } from '@jointly/kernel';
import type { Demand, Slot } from '../events/schemas';

/** Something that occupies a period. A booking takes its pieces, and anything else takes all. */
export interface Block extends Demand {
  readonly id: string;
  readonly of: 'BOOKING' | 'DOWNTIME' | 'MAINTENANCE' | 'RUN';
}

/**
 * Lists each block under every UTC day that it touches. So a search reads only the blocks near its period, however many
 * the calendar has.
 */
export interface Calendar {
  readonly byDay: Map<number, List<Block>>;
}

export const emptyCalendar: Calendar = { byDay: Map() };

/** The UTC day of an instant, counted from 1970. */
export const dayOf = (at: Instant): number => Math.floor(Date.parse(at) / 86_400_000);

/** The UTC days that a period touches. */
function listTouchedDays({ start, end }: Slot): number[] {
  const first = dayOf(start);
  return range(first, Math.max(first, dayOf(end)) + 1);
}

export const withBlock = (calendar: Calendar, block: Block): Calendar => ({
  byDay: listTouchedDays(block).reduce(
    (days, day) => days.update(day, List<Block>(), (blocks) => blocks.push(block)),
    calendar.byDay,
  ),
});

/** Returns the calendar without the block. The block must have the same id and times as when it was added. */
export const withoutBlock = (calendar: Calendar, block: Block): Calendar => ({
  byDay: listTouchedDays(block).reduce((days, day) => {
    const remainingBlocks = days.get(day, List<Block>()).filter(({ id }) => id !== block.id);
    return remainingBlocks.isEmpty() ? days.delete(day) : days.set(day, remainingBlocks);
  }, calendar.byDay),
});

/** The end is exclusive, so periods that only touch do not overlap. */
export const overlap = (a: Slot, b: Slot): boolean => a.start < b.end && b.start < a.end;

/** The blocks that overlap a period, the earliest first. */
export function blocksWithin(calendar: Calendar, slot: Slot): readonly Block[] {
  const first = dayOf(slot.start);
  // A block of several days is returned on the first of these days within the period, and skipped on the others.
  const isFoundOn = (block: Block, day: number): boolean => day === Math.max(first, dayOf(block.start));
  const blocks = listTouchedDays(slot)
    .flatMap((day) => [...(calendar.byDay.get(day) ?? [])].filter((block) => isFoundOn(block, day)))
    .filter((block) => overlap(block, slot));
  return sortBy(blocks, ['start']);
}
