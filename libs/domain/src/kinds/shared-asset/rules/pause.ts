// An asset can need a pause between two uses. The pause is no entry of the calendar and no part of a booking, so it is
// neither billed nor counted towards a quota.
import { sortBy } from 'es-toolkit';
import { later } from '@jointly/kernel';
import type { AccessRules, Demand, Slot } from '../events/schemas';
import type { Asset } from '../state/asset';
import { listTakenPieces, piecesOf } from '../state/pieces';
import { blocksWithin, overlap } from '../state/calendar';

/** Widens a time by the pause before it and the pause after it. */
export const withPauses = ({ start, end }: Slot, { pauseMinutes }: AccessRules): Slot =>
  pauseMinutes
    ? { start: later(start, -pauseMinutes * 60_000), end: later(end, pauseMinutes * 60_000) }
    : { start, end };

type Timetable = Pick<Asset, 'calendar' | 'rules'>;

/**
 * Lists how many pieces are taken around this time. A piece counts as taken until the end of the pause after its
 * booking. Anything but a booking takes all pieces, and only a joint run needs pauses too.
 */
export function listTakenTimes({ calendar, rules }: Timetable, slot: Slot, exceptId?: string) {
  const blocks = blocksWithin(calendar, withPauses(slot, rules)).filter(({ id }) => id !== exceptId);
  const bookings = blocks.filter(({ of }) => of === 'BOOKING');
  const taken = listTakenPieces(bookings.map((block) => ({ ...block, end: withPauses(block, rules).end })));
  return [
    // A new booking has to end a pause before others need its pieces.
    ...taken.map((time) => ({ ...time, start: withPauses(time, rules).start })),
    ...blocks
      .filter(({ of }) => of !== 'BOOKING')
      .map((block) => ({ ...(block.of === 'RUN' ? withPauses(block, rules) : block), pieces: piecesOf(rules) })),
  ].filter((time) => time.pieces > 0 && overlap(time, slot));
}

/** Lists the times in which too few pieces are free, the earliest first. */
export function listObstacles(timetable: Timetable, wanted: Demand, exceptId?: string): Slot[] {
  const spare = piecesOf(timetable.rules) - piecesOf(wanted);
  if (spare < 0) return [wanted];
  return sortBy(
    listTakenTimes(timetable, wanted, exceptId).filter(({ pieces }) => pieces > spare),
    ['start'],
  );
}

/** How many pieces are free for all of this time. `takenTimes` may be those of a longer time around it. */
export function countFreePieces(
  timetable: Timetable,
  slot: Slot,
  takenTimes = listTakenTimes(timetable, slot),
): number {
  const taken = takenTimes.reduce((most, time) => (overlap(time, slot) ? Math.max(most, time.pieces) : most), 0);
  return Math.max(0, piecesOf(timetable.rules) - taken);
}
