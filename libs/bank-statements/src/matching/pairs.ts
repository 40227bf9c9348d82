// Pairs the rows of a bank's list with the entries that record them in the association's bookkeeping ("the book"). A
// row that has an entry need not be entered again.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { chunk, groupBy, mapValues, maxBy, sortBy } from 'es-toolkit';
import {
  describe,
  fitsOfNearbyDays,
  fitsOfSameDay,
  isOtherPayment,
  measureLikeness,
  type Described,
  type Fit,
  type Movement,
} from './fits';
import { FreeRows } from './free-rows';

/** A bank books a payment up to this many days before or after the day that was entered. */
export const daysApart = 7;

/** After this many entries, other requests get their turn. */
const entriesInTurn = 200;

/**
 * Finds the entry that records each row, if there is one. An entry records only one row, so two equal rows are two
 * payments. Two ways of pairing are tried, and the one with more pairs wins.
 * @param maxDaysApart the most days between a row and its entry
 */
export async function findPairs<Entry extends Movement>(
  rows: readonly Movement[],
  bookEntries: readonly Entry[],
  maxDaysApart = daysApart,
) {
  const entries = describePairable(bookEntries, rows);
  const describedRows = describePairable(rows, bookEntries);
  // The days from an entry to its row, such as -7 to 7.
  const offsets = Array.from({ length: 2 * maxDaysApart + 1 }, (_, index) => index - maxDaysApart);
  const roundsByDistance = offsets
    .toSorted((left, right) => Math.abs(left) - Math.abs(right))
    .map((offset) => [offset]);
  const pairsByNearestDay = await pairInRounds(describedRows, entries, roundsByDistance);
  if (pairsByNearestDay.size === Math.min(describedRows.length, entries.length)) return pairsByNearestDay;
  // If equal payments were all entered some days late, the entry nearest to a row records the payment before that row.
  // So the second way gives each entry the earliest row that fits.
  const oneRoundForAllDays = [offsets];
  const pairsByEarliestDay = await pairInRounds(describedRows, entries, oneRoundForAllDays);
  return pairsByEarliestDay.size > pairsByNearestDay.size ? pairsByEarliestDay : pairsByNearestDay;
}

/** Drops the movements with an amount that the other side lacks, since each one is looked up many times. */
function describePairable<Original extends Movement>(movements: readonly Original[], otherSide: readonly Movement[]) {
  const amounts = new Set(otherSide.map(({ minor }) => minor));
  const pairable = movements.filter(({ minor }) => amounts.has(minor));
  return sortBy(pairable, ['day']).map(describe);
}

/**
 * Tries each reason to pair in turn. In each round, every entry that has no row yet takes the free one that fits best.
 * @param rounds for each round, the days from an entry to those on which its row is looked for
 */
async function pairInRounds<Entry extends Movement>(
  rows: readonly Described[],
  entries: readonly Described<Entry>[],
  rounds: readonly (readonly number[])[],
): Promise<Map<Movement, Entry>> {
  const rowsByDayAndAmount = groupBy(rows, ({ dayNumber, minor }) => `${dayNumber} ${minor}`);
  const freeRows = mapValues(rowsByDayAndAmount, (equalRows) => new FreeRows(equalRows));
  const rowsAt = ({ dayNumber, minor }: Described, offset: number) => freeRows[`${dayNumber + offset} ${minor}`];
  const allOffsets = rounds.flat();
  const freeEntries = new Set(entries.filter((entry) => allOffsets.some((offset) => rowsAt(entry, offset))));
  const pairs = new Map<Movement, Entry>();

  function pairEntry(entry: Described<Entry>, fit: Fit, offsets: readonly number[]): void {
    for (const offset of offsets) {
      const candidates = rowsAt(entry, offset)?.listCandidates(entry) ?? [];
      const fittingRows = candidates.filter((row) => fit(row, entry) && !isOtherPayment(row, entry));
      const bestRow = maxBy(fittingRows, (row) => measureLikeness(row, entry));
      if (!bestRow) continue;
      rowsAt(entry, offset)?.remove(bestRow);
      freeEntries.delete(entry);
      pairs.set(bestRow.original, entry.original);
      return;
    }
  }

  async function pairFreeEntries(fit: Fit, offsets: readonly number[]): Promise<void> {
    for (const someEntries of chunk([...freeEntries], entriesInTurn)) {
      for (const entry of someEntries) pairEntry(entry, fit, offsets);
      if (someEntries.length === entriesInTurn) await nextTurn();
    }
  }

  for (const fit of fitsOfSameDay) await pairFreeEntries(fit, [0]);
  for (const fit of fitsOfNearbyDays) for (const offsets of rounds) await pairFreeEntries(fit, offsets);
  return pairs;
}
