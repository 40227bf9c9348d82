import { lastMomentBefore } from '../../texts/moments';
import type { Visit } from '../../visit';

/** "2026", or "2026/27" for a year that does not end in the calendar year in which it begins. */
export function nameOfYear({ format }: Visit, year: { readonly startsAt: string; readonly endsAt: string }): string {
  const getCalendarYear = (moment: string) => format.field(moment).slice(0, 4);
  const first = getCalendarYear(year.startsAt);
  const last = getCalendarYear(lastMomentBefore(year.endsAt));
  return first === last ? first : `${first}/${last.slice(2)}`;
}
