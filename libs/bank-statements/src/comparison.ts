// Compares a bank's list with the book: which rows are recorded already, and what explains a difference.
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
export function compare<Row extends Movement, Line extends BookedMovement>(
  listRows: readonly Row[],
  booked: readonly Line[],
  { firstDay, lastDay }: { readonly firstDay: string; readonly lastDay: string },
  difference: number | undefined,
) {
  const opening = booked.find(({ isOpening }) => isOpening);
  const isAfterOpening = ({ day }: Movement) => day > (opening?.day ?? '');
  const [rows, rowsInOpeningBalance] = partition(listRows, isAfterOpening);
  // An entry from a list of other days, or with a transaction number, may record another payment of the same amount.
  // So it is marked `isExact`, and is paired only with a row that has its day and its words.
  const isOfOtherRow = ({ isFromList, day, reference }: Line) =>
    isFromList && (day < firstDay || day > lastDay || transactionNumbers(reference).length > 0);
  const lines = booked.filter(isAfterOpening).map((line) => (isOfOtherRow(line) ? { ...line, isExact: true } : line));
  const [linesBeforeList, linesWithinList] = partition(lines, ({ day }) => day < firstDay);
  const pairs = findPairs(rows, linesWithinList);
  const pairedLines = new Set(pairs.values());
  const onlyInBook = linesWithinList.filter((line) => line.isCounted && !pairedLines.has(line));
  const findUncountedRows = () => rows.filter((row) => !pairs.get(row)?.isCounted);
  const calculateUnexplained = () =>
    difference === undefined ? undefined : difference - sumMinor(findUncountedRows()) + sumMinor(onlyInBook);
  // A payment that was entered just before the list, such as a cheque, may have reached the bank within the list. So
  // the remaining rows are also paired with earlier entries. If the list has no balance to check that, an entry from a
  // whole week before is taken for a weekly payment, and is not paired. If the balances agree already, only entries
  // outside the book's balance are tried.
  const maxDaysApart = difference === undefined ? daysApart - 1 : daysApart;
  const earlierCandidates =
    calculateUnexplained() === 0 ? linesBeforeList.filter(({ isCounted }) => !isCounted) : linesBeforeList;
  const unpairedRows = rows.filter((row) => !pairs.has(row));
  for (const [row, line] of findPairs(unpairedRows, earlierCandidates, maxDaysApart)) pairs.set(row, line);
  if (opening) for (const row of rowsInOpeningBalance) pairs.set(row, opening);
  return { recorded: pairs, onlyInList: findUncountedRows(), onlyInBook, earlier: calculateUnexplained() };
}
