// A booking gets its `usage` with the hand-over of the asset. These functions read it where the booking's status or an
// earlier rule guarantees that it exists.
import { earliest, orThrow, type Instant } from '@jointly/kernel';
import type { Booking } from './asset';

/** Returns the use of a booking whose asset was handed over. */
export const requireUsage = ({ usage }: Booking): NonNullable<Booking['usage']> =>
  orThrow(usage, 'the hand-over of a booking');

/** Returns the time at which a use ended. */
export const requireReturnTime = (booking: Booking): Instant =>
  orThrow(requireUsage(booking).returnedAt, 'the return of a booking');

/** The time that an invoice names: from the booked start, or an earlier hand-over, until the return. */
export const billedTime = ({ start, end, usage }: Booking) => ({
  start: earliest(start, usage?.handedOverAt ?? start),
  end: usage?.returnedAt ?? end,
});
