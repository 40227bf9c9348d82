// Compares a bank's list with the association's bookkeeping ("the book"), so that a treasurer sees which payments are
// recorded already, and why the two balances differ. The list has "rows", and the book has "entries".
import { sumMinor } from '@jointly/kernel';
import { partition, uniq } from 'es-toolkit';
import type { BankRow } from './list';
import { daysApart, findPairs, transactionNumbers, type Movement } from './matching/pairs';

/**
 * Builds the reference with which a row is entered in the book. It is the bank's text, followed by the bank's number of
 * the booking. That number distinguishes equal payments.
 */
export const referenceOf = ({ text, reference }: Pick<BankRow, 'text' | 'reference'>): string =>
  uniq([text, reference]).filter(Boolean).join(' ').slice(0, 200);

/**
 * An entry of the book that moves money. The caller sets `isExact` for an entry in another account than the list's,
 * such as the cash box. Such an entry is paired only with a row that has the same day and the same words.
 */
export interface BookedMovement extends Movement {
  /** Whether the book's balance on the list's last day contains the entry. */
  readonly isCounted: boolean;
  /** Whether it was entered from a list, so that it has the bank's own day and words. */
  readonly isFromList?: boolean;
  /** Whether the entry is the opening balance, which contains all payments up to its day. */
  readonly isOpening?: boolean;
}

/**
 * Pairs the rows of a list with the entries of the book, and explains why the closing balances differ. It returns:
 * - `recorded`: the entry for each row that has one
 * - `onlyInList`: the rows that the book's balance does not contain
 * - `onlyInBook`: the entries that the book's balance contains and the list lacks
 * - `earlier`: the amount by which bank and book differed before the list began
 *
 * So the difference is the sum of `onlyInList`, less the sum of `onlyInBook`, plus `earlier`.
 * @param booked at least the entries from a week before the list's first day on
 * @param difference the list's closing balance less the book's; undefined if the list has none
 */
export function compare<Row extends Movement, Entry extends BookedMovement>(
  listRows: readonly Row[],
  booked: readonly Entry[],
  { firstDay, lastDay }: { readonly firstDay: string; readonly lastDay: string },
  difference: number | undefined,
) {
  const opening = booked.find(({ isOpening }) => isOpening);
  const isAfterOpening = ({ day }: Movement) => day > (opening?.day ?? '');
  const [rows, rowsInOpeningBalance] = partition(listRows, isAfterOpening);
  const entries = booked
    .filter(isAfterOpening)
    .map((entry) => (mayRecordOtherPayment(entry, firstDay, lastDay) ? { ...entry, isExact: true } : entry));
  const [entriesBeforeList, entriesWithinList] = partition(entries, ({ day }) => day < firstDay);

  // First, the rows are paired with the entries from the list's first day on.
  const entryByRow = findPairs(rows, entriesWithinList);
  const pairedEntries = new Set(entryByRow.values());
  const onlyInBook = entriesWithinList.filter((entry) => entry.isCounted && !pairedEntries.has(entry));

  // These two are functions, since their results change when more rows are paired.
  const findUncountedRows = () => rows.filter((row) => !entryByRow.get(row)?.isCounted);
  const calculateUnexplained = () => {
    if (difference === undefined) return undefined;
    return difference - sumMinor(findUncountedRows()) + sumMinor(onlyInBook);
  };

  // Then the remaining rows are paired with earlier entries, since a cheque can take days to reach the bank.
  const unpairedRows = rows.filter((row) => !entryByRow.has(row));
  const doBalancesAgree = calculateUnexplained() === 0;
  const earlierEntries = doBalancesAgree ? entriesBeforeList.filter(({ isCounted }) => !isCounted) : entriesBeforeList;
  // Without a balance to check it by, an entry from a whole week before is taken for another, weekly payment.
  const hasClosingBalance = difference !== undefined;
  const maxDaysApart = hasClosingBalance ? daysApart : daysApart - 1;
  for (const [row, entry] of findPairs(unpairedRows, earlierEntries, maxDaysApart)) entryByRow.set(row, entry);

  if (opening) for (const row of rowsInOpeningBalance) entryByRow.set(row, opening);
  return { recorded: entryByRow, onlyInList: findUncountedRows(), onlyInBook, earlier: calculateUnexplained() };
}

/** Whether an imported entry may record another payment of the same amount. It then needs an exact match. */
function mayRecordOtherPayment(entry: BookedMovement, firstDay: string, lastDay: string): boolean {
  if (!entry.isFromList) return false;
  const isOutsideList = entry.day < firstDay || entry.day > lastDay;
  return isOutsideList || transactionNumbers(entry.reference).length > 0;
}
