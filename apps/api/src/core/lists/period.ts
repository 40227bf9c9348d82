// Checks the periods that queries ask for.
import type { Period } from '@jointly/indicators';
import { localTime } from '@jointly/domain';
import { days, instant, localDay, millisecondsBetween, type Instant } from '@jointly/kernel';
import { badInput } from '../http/fault';

interface RequestedPeriod {
  readonly start?: Instant | undefined;
  readonly end?: Instant | undefined;
  /** Chooses the names in error messages: `start` and `end` if true, `periodStartsAt` and `periodEndsAt` if false. */
  readonly isAsRecorded?: boolean | undefined;
}

/** Returns the period from `start` until before `end`. @throws Fault BAD_USER_INPUT if it is invalid or too long */
export function requirePeriod(
  { start: from, end: until, isAsRecorded: hasShortNames = true }: RequestedPeriod,
  maxDays: number,
): Period {
  const startField = hasShortNames ? 'start' : 'periodStartsAt';
  const endField = hasShortNames ? 'end' : 'periodEndsAt';
  if (!from || !until) throw badInput(`Give both ${startField} and ${endField}.`, { field: endField });
  if (from >= until) throw badInput(`${endField} must be after ${startField}.`, { field: endField });
  if (millisecondsBetween(from, until) > days(maxDays))
    throw badInput(`${startField} and ${endField} may be ${maxDays} days apart at most. Ask for less at once.`, {
      field: endField,
      maxDays,
    });
  return { from, until };
}

/**
 * Returns the period if it consists of whole months that are over. This check is for viewers who may see totals, but
 * not what each member did. By comparing two periods of any length, they could single out one member's use.
 * @throws Fault BAD_USER_INPUT
 */
export function wholeMonths(period: Period, timeZone: string, now: Instant): Period {
  const { from, until } = period;
  if (until <= now && [from, until].every((at) => isStartOfMonth(at, timeZone))) return period;
  throw badInput(
    `You may ask for whole months that are over, by the clock of ${timeZone}: start and end are the first moments of months. It is now ${localDay(now, timeZone)} on the server.`,
    { field: 'start' },
  );
}

function isStartOfMonth(at: Instant, timeZone: string): boolean {
  const local = localTime(at, timeZone);
  return local.day === 1 && local.equals(local.startOfDay());
}

/** The end of each quarter of the calendar within the period, and the end of the period. */
export const listQuarterEnds = (from: Instant, until: Instant, timeZone: string): Instant[] =>
  [...listMonthEnds(from, until, timeZone)].filter((end) => end === until || localTime(end, timeZone).month % 3 === 1);

/** The end of each month within the period, and the end of the period. */
export function* listMonthEnds(from: Instant, until: Instant, timeZone: string): Generator<Instant> {
  const firstMonthStart = localTime(from, timeZone).with({ day: 1 }).startOfDay();
  for (let months = 1; ; months++) {
    const end = instant(Math.min(firstMonthStart.add({ months }).epochMilliseconds, Date.parse(until)));
    yield end;
    if (end >= until) return;
  }
}
