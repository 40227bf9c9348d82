// Compares a bank's list with the book: which rows are recorded already, and what explains a difference.
import { sumMinor } from '@jointly/kernel';
import { partition, uniq } from 'es-toolkit';
import type { BankRow } from './list';
import { daysApart, findPairs, transactionNumbers, type Movement } from './matching/pairs';

/** The reference with which a row is entered: the bank's text with its own number, which distinguishes equal payments. */
export const referenceOf = ({ text, reference }: Pick<BankRow, 'text' | 'reference'>): string =>
  uniq([text, reference]).filter(Boolean).join(' ').slice(0, 200);

/** An entry of the book that moves money. It has `isExact` set if it is in another account than the list's. */
export interface BookedMovement extends Movement {
  /** Whether the book's balance on the list's last day contains it. */
  readonly isCounted: boolean;
  /** Whether it was entered from a list, so that it has the bank's own day and words. */
  readonly isFromList?: boolean;
  readonly isOpening?: boolean;
}

/**
 * Finds the entry of each row that is `recorded`, and explains the difference between the closing balances. The
 * difference is the sum of `onlyInList`, less that of `onlyInBook`, plus what differed `earlier`, before the list began.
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
  // What was entered from a list of other days, or with another transaction number, is another payment.
  const isOfOtherRow = ({ isFromList, day, reference }: Line) =>
    isFromList && (day < firstDay || day > lastDay || transactionNumbers(reference).length > 0);
  const lines = booked.filter(isAfterOpening).map((line) => (isOfOtherRow(line) ? { ...line, isExact: true } : line));
  const [linesBeforeList, linesWithinList] = partition(lines, ({ day }) => day < firstDay);
  const pairs = findPairs(rows, linesWithinList);
  const paired = new Set(pairs.values());
  const onlyInBook = linesWithinList.filter((line) => line.isCounted && !paired.has(line));
  const findUncountedRows = () => rows.filter((row) => !pairs.get(row)?.isCounted);
  const calculateUnexplained = () =>
    difference === undefined ? undefined : difference - sumMinor(findUncountedRows()) + sumMinor(onlyInBook);
  // A payment from just before the list, such as a cheque, may have reached the bank only now, unless the balances agree
  // without it. If there are no balances to tell, a whole week between two payments means that they are weekly.
  const reach = difference === undefined ? daysApart - 1 : daysApart;
  const lateLines =
    calculateUnexplained() === 0 ? linesBeforeList.filter(({ isCounted }) => !isCounted) : linesBeforeList;
  const unpaired = rows.filter((row) => !pairs.has(row));
  for (const [row, line] of findPairs(unpaired, lateLines, reach)) pairs.set(row, line);
  if (opening) for (const row of rowsInOpeningBalance) pairs.set(row, opening);
  return { recorded: pairs, onlyInList: findUncountedRows(), onlyInBook, earlier: calculateUnexplained() };
}
