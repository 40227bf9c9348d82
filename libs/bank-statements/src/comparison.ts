// Compares a bank's list with the association's bookkeeping ("the book"), so that a treasurer sees which payments are
// recorded already, and why the two balances differ. The list has "rows", and the book has "entries".
import { days, sumMinor } from '@jointly/kernel';
import { difference as without, partition } from 'es-toolkit';
import { findCodes, type Movement } from './matching/fits';
import { daysApart, findPairs } from './matching/pairs';
import { findParts } from './matching/parts';

/**
 * An entry of the book that moves money. The caller sets `isExact` for an entry in another account than the list's,
 * such as the cash box. Such an entry is paired only with a row that has the same day and the same words.
 */
export interface BookedMovement extends Movement {
  /** Whether the book's balance on the list's last day contains the entry. */
  readonly isCounted: boolean;
  /** Whether the entry is the opening balance, which contains all payments up to its day. */
  readonly isOpening?: boolean;
}

interface ListedMovement extends Movement {
  /** Set if a person says that the entry which fits this row records another payment. */
  readonly isCalledNew?: boolean;
}

/**
 * Pairs the rows of a list with the entries of the book, and explains why the closing balances differ. It returns:
 * - `recorded`: the entry for each row that has one, or the first of the parts that add up to it
 * - `parts`: the entries of each row that is recorded in parts, even if a rest is missing
 * - `perhapsRecorded`: for other rows, an entry that has no row and may be theirs
 * - `onlyInList`: the rows that the book's balance does not contain, each with the amount that it lacks
 * - `onlyInBook`: the entries that the book's balance contains and the list lacks
 * - `earlier`: the amount by which bank and book differed before the list began
 *
 * So the difference is the sum of `onlyInList`, less the sum of `onlyInBook`, plus `earlier`.
 * @param booked at least the entries from a week before the list's first day on
 * @param difference the list's closing balance less the book's; undefined if the list has none
 */
export async function compare<Row extends ListedMovement, Entry extends BookedMovement>(
  listRows: readonly Row[],
  booked: readonly Entry[],
  { firstDay, lastDay }: { readonly firstDay: string; readonly lastDay: string },
  difference: number | undefined,
) {
  const opening = booked.find(({ isOpening }) => isOpening);
  const isAfterOpening = ({ day }: Movement) => day > (opening?.day ?? '');
  const [rows, rowsInOpeningBalance] = partition(listRows, isAfterOpening);
  const marked = booked.filter(isAfterOpening).map((entry) => markIfImported(entry, firstDay, lastDay));
  const [mistakes, entries] = partition(marked, ({ isMistake }) => isMistake);
  const [entriesBeforeList, entriesWithinList] = partition(entries, ({ day }) => day < firstDay);

  // First, the rows are paired with the entries from the list's first day on.
  const entryByRow = await findPairs(rows, entriesWithinList);

  // These are functions, since their results change when more rows are paired.
  const parts = new Map<Movement, Entry[]>();
  const findUnpairedRows = () => rows.filter((row) => !entryByRow.has(row) && !parts.has(row));
  const findUnpairedEntries = () => without(entriesWithinList, [...entryByRow.values(), ...[...parts.values()].flat()]);
  const findOnlyInBook = () => findUnpairedEntries().filter(({ isCounted }) => isCounted);
  const findUncountedRows = () => rows.flatMap((row) => toUncounted(row, parts.get(row) ?? entryByRow.get(row)));
  const calculateUnexplained = () => {
    if (difference === undefined) return undefined;
    return difference - sumMinor(findUncountedRows()) + sumMinor(findOnlyInBook());
  };

  // Then the remaining rows are paired with earlier entries, since a cheque can take days to reach the bank.
  const doBalancesAgree = calculateUnexplained() === 0;
  const earlierEntries = doBalancesAgree ? entriesBeforeList.filter(({ isCounted }) => !isCounted) : entriesBeforeList;
  // Without a balance to check it by, an entry from a whole week before is taken for another, weekly payment.
  const hasClosingBalance = difference !== undefined;
  const maxDaysApart = hasClosingBalance ? daysApart : daysApart - 1;
  for (const [row, entry] of await findPairs(findUnpairedRows(), earlierEntries, maxDaysApart))
    entryByRow.set(row, entry);

  // A row without an entry of its amount may be recorded in parts. Another row that loses its entry is paired anew.
  const nearbyEntries = [...entriesWithinList, ...earlierEntries, ...mistakes].filter(isNear(firstDay, lastDay));
  const [rowsCalledNew, otherRows] = partition(rows, ({ isCalledNew }) => isCalledNew === true);
  for (const [row, rowParts] of findParts(otherRows, nearbyEntries, entryByRow)) parts.set(row, rowParts);
  const losingRows = unpair([...parts.values()].flat(), entryByRow);
  for (const [row, entry] of await findPairs(losingRows, findUnpairedEntries())) entryByRow.set(row, entry);

  // If the balances agree, the list has a row for each imported entry of its days, whatever its words are.
  const importedEntries = findUnpairedEntries().filter(({ isFromList, day }) => isFromList && day <= lastDay);
  const perhapsRecorded = await pairAsIfTyped(findUnpairedRows(), importedEntries);
  for (const [row, entry] of perhapsRecorded)
    if (doBalancesAgree && entry.isCounted) movePair(row, perhapsRecorded, entryByRow);

  for (const [row, [first, ...others]] of parts)
    if (first) (sumMinor([first, ...others]) === row.minor ? entryByRow : perhapsRecorded).set(row, first);

  for (const row of rowsCalledNew) movePair(row, entryByRow, perhapsRecorded);
  if (opening) for (const row of rowsInOpeningBalance) entryByRow.set(row, opening);
  return {
    recorded: entryByRow,
    parts,
    perhapsRecorded,
    onlyInList: findUncountedRows(),
    onlyInBook: findOnlyInBook(),
    earlier: calculateUnexplained(),
  };
}

/** Returns the row with what the book's balance lacks of it, if anything. It `isWaiting` if all of it was entered. */
function toUncounted<Row extends Movement>(row: Row, recording: BookedMovement | BookedMovement[] = []) {
  const entries = [recording].flat();
  const counted = entries.filter(({ isCounted }) => isCounted);
  const minor = row.minor - sumMinor(counted);
  const isWaiting = entries.length > 0 && sumMinor(entries) === row.minor;
  return minor === 0 && counted.length > 0 ? [] : [{ ...row, minor, isWaiting }];
}

const isNear = (firstDay: string, lastDay: string) => (entry: Movement) =>
  Date.parse(entry.day) > Date.parse(firstDay) - days(daysApart) &&
  Date.parse(entry.day) < Date.parse(lastDay) + days(daysApart);

/** Takes these entries from their rows, and returns those rows. */
function unpair<Entry>(entries: readonly Entry[], entryByRow: Map<Movement, Entry>): Movement[] {
  const taken = new Set(entries);
  const rows = [...entryByRow].flatMap(([row, entry]) => (taken.has(entry) ? row : []));
  for (const row of rows) entryByRow.delete(row);
  return rows;
}

function movePair<Entry>(row: Movement, from: Map<Movement, Entry>, to: Map<Movement, Entry>): void {
  const entry = from.get(row);
  if (entry) to.set(row, entry);
  from.delete(row);
}

/** Pairs by party, amount and nearby days alone. */
async function pairAsIfTyped<Entry extends Movement>(rows: readonly Movement[], entries: readonly Entry[]) {
  const asTyped = entries.map((entry) => ({ ...entry, reference: '', isFromList: false, mayBeUnlisted: false, entry }));
  const pairs = await findPairs(rows, asTyped);
  return new Map<Movement, Entry>([...pairs].map(([row, { entry }]) => [row, entry]));
}

/**
 * Marks how an imported entry may appear in a list. A list can begin and end in the middle of a day, and messages with
 * transaction numbers are pasted in any selection.
 */
function markIfImported<Entry extends Movement>(entry: Entry, firstDay: string, lastDay: string): Entry {
  const { isFromList, isExact, day, reference } = entry;
  if (!isFromList) return entry;
  const hasCode = findCodes(reference).length > 0;
  return {
    ...entry,
    mayBeUnlisted: hasCode || day <= firstDay || day >= lastDay,
    mayHaveOtherDay: !hasCode && !isExact && day >= firstDay && day <= lastDay,
  };
}
