import { LRUCache } from 'lru-cache';
import { localTime } from '@jointly/domain';
import type { Period } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { instant, orThrow, upToEntries, type Instant } from '@jointly/kernel';

export const loadTimeZone = async ({ directory }: ReadModels): Promise<string> =>
  orThrow(await directory.association(), 'the association').timeZone;

const toDayStart = (time: ReturnType<typeof localTime>): Instant => instant(time.startOfDay().epochMilliseconds);

/** An import asks about the same days thousands of times, and time zones are slow. */
const knownPeriods = new LRUCache<string, Period>(upToEntries(2_000));

/** The local day of a time, with as many days before it as after it. */
export function daysAround(at: Instant, timeZone: string, days = 0): Period {
  const key = `${at} ${timeZone} ${days}`;
  const known = knownPeriods.get(key);
  if (known) return known;
  const time = localTime(at, timeZone);
  const period = { from: toDayStart(time.subtract({ days })), until: toDayStart(time.add({ days: days + 1 })) };
  knownPeriods.set(key, period);
  return period;
}

export function monthAround(at: Instant, timeZone: string): Period {
  const firstDay = localTime(at, timeZone).with({ day: 1 });
  return { from: toDayStart(firstDay), until: toDayStart(firstDay.add({ months: 1 })) };
}
