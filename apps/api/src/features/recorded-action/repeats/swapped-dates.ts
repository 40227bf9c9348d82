// Recognises a record that was entered again with its day and month swapped, such as 3 June for 6 March.
import { uniq } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
import { localTime } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { instant, upToEntries, type Instant } from '@jointly/kernel';
import { isSameInvoiceNumber, toNumberKey, type Trade, type TradeTerms } from '@jointly/read-models';
import { loadTimeZone } from './days';

/** An import asks about the same days thousands of times, and time zones are slow. */
const knownDays = new LRUCache<string, Instant>(upToEntries(2_000));

/** Both times are the start of a day. A day after the 12th stays as it is. */
export function swapDayAndMonth(dayStart: Instant, timeZone: string): Instant {
  const key = `${dayStart} ${timeZone}`;
  const known = knownDays.get(key);
  if (known) return known;
  const time = localTime(dayStart, timeZone);
  const { day, month } = time;
  const swapped = day > 12 ? dayStart : instant(time.with({ day: month, month: day }).startOfDay().epochMilliseconds);
  knownDays.set(key, swapped);
  return swapped;
}

const leastMonthsOfRegularOrder = 6;

/** An order that comes once a month can fall on both 6 March and 3 June by chance. */
async function isMonthlyOrder({ title, minor, happenedAt }: TradeTerms, models: ReadModels): Promise<boolean> {
  const timeZone = await loadTimeZone(models);
  const { year } = localTime(happenedAt, timeZone);
  const orders = (await models.trades.withTitle(title)).filter((trade) => trade.minor === minor);
  const months = uniq([happenedAt, ...orders.map((order) => order.happenedAt)])
    .map((day) => localTime(day, timeZone))
    .filter((time) => time.year === year)
    .map(({ month }) => month);
  return months.length >= leastMonthsOfRegularOrder && uniq(months).length === months.length;
}

/** Whether a record with the same title on the swapped day may be the same action. */
export async function repeatsSwapped(terms: TradeTerms, swapped: Trade, models: ReadModels): Promise<boolean> {
  if (swapped.minor !== terms.minor) return false;
  const areBothNumbered = toNumberKey(terms.reference) && toNumberKey(swapped.reference);
  return areBothNumbered
    ? isSameInvoiceNumber(terms.reference, swapped.reference)
    : !(await isMonthlyOrder(terms, models));
}
