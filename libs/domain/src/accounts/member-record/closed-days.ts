// The days on which the association was closed don't add to the delay of a bill that was past its due date.
import { daysBefore, earliest, later, millisecondsBetween, type Instant } from '@jointly/kernel';
import { allowForClosures, type Closure } from '../../party-states/association/closures';
import type { OpenAccount } from '../state/account';
import type { Amount } from './amount';
import { findEndOfDay } from './calendar';
import type { Counting } from './counting';

/** Lists the closures that began after a due date. A bill that was not due yet got a new due date instead. */
export const listClosuresSince = ({ closures = [] }: OpenAccount, dueAt: Instant): Closure[] =>
  closures.filter(({ from }) => dueAt < from);

/**
 * Moves the deadline of a part of a bill by the closed days that passed before it was settled. If it was due on day 8,
 * and the association was closed from day 10 to day 100, it counts as due on day 98. `lateAfter` is the end of its due
 * day.
 */
export function withoutClosedDays(amount: Amount, closures: readonly Closure[], counting: Counting): Amount {
  if (closures.length === 0) return amount;
  // An amount that was written off has no `settledAt`. `by` is then the write-off.
  const endedAt = amount.settledAt ?? amount.by?.postedAt;
  const moved = allowForClosures(amount.lateAfter, closures, endedAt && findEndOfDay(endedAt, counting));
  // A change of the clocks can move the end of a day by an hour. Counting from noon finds the right day.
  const lateAfter = findEndOfDay(daysBefore(moved, 0.5), counting);
  const dueAt = later(amount.dueAt, millisecondsBetween(amount.lateAfter, moved));
  return { ...amount, lateAfter, dueAt: earliest(dueAt, later(lateAfter, 1)) };
}
