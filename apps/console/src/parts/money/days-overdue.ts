import { countDaysLate } from '@jointly/kernel';
import type { Formatter } from '../../texts/formatter';
import { lastMomentBefore } from '../../texts/moments';

/** The days of the association's calendar from the day on which a bill was due to today. Zero on that day itself. */
export const countDaysOverdue = (format: Formatter, dueAt: string): number =>
  countDaysLate(format.field(lastMomentBefore(dueAt)), format.field(format.judgedAt));

/** A bill can be paid until the end of its due day, whatever time of day its `dueAt` has. */
export const isPastDueDay = (format: Formatter, dueAt: string): boolean => countDaysOverdue(format, dueAt) > 0;

export const isDueToday = (format: Formatter, dueAt: string): boolean =>
  format.field(lastMomentBefore(dueAt)) === format.field(format.now);

/** When the time to pay a bill ends. A bill that was reopened late has more time, until `extendedDueAt`. */
export const findDeadline = (bill: Readonly<Record<'dueAt' | 'extendedDueAt', string | null>>): string | null =>
  bill.extendedDueAt ?? bill.dueAt;
