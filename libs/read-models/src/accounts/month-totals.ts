// Keeps the sum of each account's entries: for each month, and for all time. Balances are read from these.
import type { EntryRow } from './rows';
import type { AccountTables } from './tables';

/** Stands for the month in the total of all time. It sorts before every month. */
export const allTime = '';

/** Returns the month of a day, such as "2026-12". */
export const monthOf = (day: string): string => day.slice(0, 7);

const noEntries = { minor: 0, fee: 0, count: 0 };

/**
 * Adds an entry to its account's total of the month, and to the total of all time.
 * @param sign -1 takes the entry out again, before it moves to another month
 */
export function addToTotals(entry: EntryRow, { monthTotals }: AccountTables, sign: 1 | -1 = 1): void {
  const { book, account, currency } = entry;
  for (const month of [monthOf(entry.day), allTime]) {
    const id = `${book ?? ''}/${account}/${currency}/${month}`;
    const total = monthTotals.get(id) ?? noEntries;
    monthTotals.put(id, {
      book,
      account,
      currency,
      month,
      minor: total.minor + sign * entry.minor,
      fee: total.fee + sign * entry.fee,
      count: total.count + sign,
    });
  }
}
