// Compares a bank's list with the book: which rows are recorded already, and what explains a difference.
import { sumMinor } from '@jointly/kernel';
import { partition, uniq } from 'es-toolkit';
import type { BankRow } from './list';
import { daysApart, findPairs, transactionNumbers, type Movement } from './matching/pairs';

/** The reference with which a row is entered: the bank's text with its own number, which distinguishes equal payments. */
export const referenceOf = ({ text, reference }: Pick<BankRow, 'text' | 'reference'>): string =>
  uniq([text, reference]).filter(Boolean).join(' ').slice(0, 200);

/** An entry that moves money. One in another account than the list's is `isExact`. */
export interface BookedMovement extends Movement {
  /** Whether the book's balance on the list's last day contains it. */
  readonly isCounted: boolean;
  /** Whether it was entered from a list, so that it has the bank's own day and words. */
  readonly isFromList?: boolean;
  readonly isOpening?: boolean;
}

/**
 * Gives the entry of each row that is `recorded`, and explains a difference between the closing balances. That equals
 * the rows that are only in the list, less the lines that are only in the book, plus what differed before the list began.
 * @param booked at least the entries from a week before the list's first day on
 * @param difference the list's closing balance less the book's; undefined if the list has none
 */
export function compare<Row extends Movement, Line extends BookedMovement>(
  all: readonly Row[],
  booked: readonly Line[],
  { firstDay, lastDay }: { readonly firstDay: string; readonly lastDay: string },
  difference: number | undefined,
) {
  const opening = booked.find(({ isOpening }) => isOpening);
  const isAfterOpening = ({ day }: Movement) => day > (opening?.day ?? '');
  const [rows, opened] = partition(all, isAfterOpening);
  // What was entered from a list of other days, or with another transaction number, is another payment.
  const isOfOtherRow = ({ isFromList, day, reference }: Line) =>
    isFromList && (day < firstDay || day > lastDay || transactionNumbers(reference).length > 0);
  const lines = booked.filter(isAfterOpening).map((line) => (isOfOtherRow(line) ? { ...line, isExact: true } : line));
  const [before, within] = partition(lines, ({ day }) => day < firstDay);
  const pairs = findPairs(rows, within);
  const paired = new Set(pairs.values());
  const onlyInBook = within.filter((line) => line.isCounted && !paired.has(line));
  const notCounted = () => rows.filter((row) => !pairs.get(row)?.isCounted);
  const unexplained = () =>
    difference === undefined ? undefined : difference - sumMinor(notCounted()) + sumMinor(onlyInBook);
  // A payment from just before the list, such as a cheque, may have reached the bank only now, unless the balances agree
  // without it. If there are no balances to tell, a whole week between two payments means that they are weekly.
  const reach = difference === undefined ? daysApart - 1 : daysApart;
  const late = unexplained() === 0 ? before.filter(({ isCounted }) => !isCounted) : before;
  const unpaired = rows.filter((row) => !pairs.has(row));
  for (const [row, line] of findPairs(unpaired, late, reach)) pairs.set(row, line);
  for (const row of opened) pairs.set(row, opening!);
  return { recorded: pairs, onlyInList: notCounted(), onlyInBook, earlier: unexplained() };
}
