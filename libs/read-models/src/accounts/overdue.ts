// A bill is overdue once its due day is over in the association's time zone.
import { localTime, type OpenAmount } from '@jointly/domain';
import { earliest, instant, later, latest, type Instant } from '@jointly/kernel';
import type { ItemDocument, ItemStanding } from './documents';

/** A moment at which bills are judged. */
export interface DueClock {
  readonly now: Instant;
  /** What was due before this is overdue. Unlike `endOfDueDay`, one such limit serves all bills, also in SQL. */
  readonly overdueBefore: Instant;
  readonly timeZone: string;
}

export function dueClockAt(now: Instant, timeZone: string): DueClock {
  const startOfToday = instant(localTime(now, timeZone).startOfDay().epochMilliseconds);
  // A due date at midnight ends the day before.
  return { now, overdueBefore: earliest(now, later(startOfToday, 1)), timeZone };
}

/** What was due before the result is overdue by more than so many days of the calendar. */
export function overdueLongerThan(days: number, { now, timeZone }: DueClock): Instant {
  const earlierDay = instant(localTime(now, timeZone).subtract({ days }).epochMilliseconds);
  return dueClockAt(earlierDay, timeZone).overdueBefore;
}

/** A reopening of the association moves deadlines by the closed days. An earlier day is judged without that move. */
export function withDeadlinesAt(item: ItemDocument, { now }: DueClock): ItemDocument {
  const earlier = item.beforeReopenings?.find(({ until }) => now < until);
  return earlier ? { ...item, openAmounts: earlier.openAmounts } : item;
}

/** When the time to pay ends for the item's first open amount. That is its due date, or later for a reopened bill. */
export const findDeadline = ({ dueAt, openAmounts }: ItemDocument): Instant | null =>
  dueAt && latest(dueAt, openAmounts?.[0]?.dueAt ?? dueAt);

/**
 * Lists the overdue parts of an item. If 60 are due on 1 March and a reopened 40 on 20 March, only the 60 are overdue
 * on 10 March. An item that is read for a past date can have another open amount than its parts add up to. The parts
 * are then filled in order, and the last takes the rest.
 */
export function listOverdue(item: ItemDocument, clock: DueClock): OpenAmount[] {
  if (!item.dueAt || standingAt(item, clock) !== 'OVERDUE') return [];
  let rest = item.open.minor;
  const amounts = withDeadlinesAt(item, clock).openAmounts ?? [{ minor: rest, dueAt: item.dueAt }];
  return amounts.flatMap((amount) => {
    const minor = amount === amounts.at(-1) ? rest : Math.min(rest, amount.minor);
    rest -= minor;
    return minor > 0 && amount.dueAt < clock.overdueBefore ? { ...amount, minor } : [];
  });
}

/** The status of an item at a point in time. */
export const standingAt = (item: ItemDocument, clock: DueClock): ItemStanding => {
  if (item.open.minor === 0) return 'SETTLED';
  const dueAt = findDeadline(withDeadlinesAt(item, clock));
  const isPastDue = dueAt !== null && dueAt < clock.overdueBefore;
  return isPastDue && item.disputeId === null ? 'OVERDUE' : 'DUE';
};
