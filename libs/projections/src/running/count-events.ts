import type { Position } from '@jointly/event-store';

/** Returns the number of events after one position and up to another; 0 if the second is not later. */
export type CountEvents = (after: Position, upTo: Position) => number;

/** For a log whose positions have no gaps. */
export const withoutGaps: CountEvents = (after, upTo) => (upTo > after ? Number(upTo - after) : 0);
