// Checks the periods that queries ask for.
import type { Period } from '@jointly/indicators';
import { localTime } from '@jointly/domain';
import { days, earliest, instant, millisecondsBetween, type Instant } from '@jointly/kernel';
import { badInput } from '../http/fault';

interface RequestedPeriod {
  readonly start?: Instant | undefined;
  readonly end?: Instant | undefined;
  /** False if the client has named the two times `periodStartsAt` and `periodEndsAt`. */
  readonly isAsRecorded?: boolean | undefined;
}

/** The period from `start` until before `end`, with a maximum number of days. @throws Fault BAD_USER_INPUT */
export function requirePeriod(
  { start: from, end: until, isAsRecorded = true }: RequestedPeriod,
  maxDays: number,
): Period {
  const startField = isAsRecorded ? 'start' : 'periodStartsAt';
  const endField = isAsRecorded ? 'end' : 'periodEndsAt';
  if (!from || !until) throw badInput(`Give both ${startField} and ${endField}.`, { field: endField });
  if (from >= until) throw badInput(`${endField} must be after ${startField}.`, { field: endField });
  if (millisecondsBetween(from, until) > days(maxDays))
    throw badInput(`${startField} and ${endField} may be ${maxDays} days apart at most. Ask for less at once.`, {
      field: endField,
    });
  return { from, until };
}

/**
 * Accepts only whole months that are over. This is for viewers who may see totals, but not what each member did. They
 * could find out a single use by comparing two periods of any length. @throws Fault BAD_USER_INPUT
 */
export function wholeMonths(period: Period, timeZone: string, now: Instant): Period {
  const { from, until } = period;
  if (until <= now && [from, until].every((at) => isStartOfMonth(at, timeZone))) return period;
  throw badInput(
    `You may ask for whole months that are over, by the clock of ${timeZone}: start and end are the first moments of months.`,
    { field: 'start' },
  );
}

function isStartOfMonth(at: Instant, timeZone: string): boolean {
  const local = localTime(at, timeZone);
  return local.day === 1 && local.equals(local.startOfDay());
}

/** The end of each month within the period, and the end of the period. */
export function* listMonthEnds(from: Instant, until: Instant, timeZone: string): Generator<Instant> {
  const first = localTime(from, timeZone).with({ day: 1 }).startOfDay();
  for (let months = 1; ; months++) {
    const end = instant(first.add({ months }).epochMilliseconds);
    yield earliest(end, until);
    if (end >= until) return;
  }
}
