// Compares a bank's list with the cash book, and finds the rows and lines that explain a difference.
import { groupBy, sumMinor } from '@jointly/kernel';
import { significantWords } from './matching/parties-named';

/** A row of the list, or a line of the cash book. */
export interface Movement {
  /** Such as "2027-01-18". */
  readonly day: string;
  /** In minor units, below zero if money went out. */
  readonly minor: number;
  readonly reference: string;
}

/** A bank books a payment up to this many days before or after the day that was entered. */
export const daysApart = 7;

/** The day that is `count` days later. */
export const dayAfter = (day: string, count: number): string =>
  new Date(Date.parse(day) + count * 86_400_000).toISOString().slice(0, 10);

/** The days from a row to the days on which its line is looked for, the nearest first: 0, -1, 1, -2, 2 and so on. */
const dayOffsets = Array.from({ length: 2 * daysApart + 1 }, (_, place) => Math.ceil(place / 2) * (place % 2 ? -1 : 1));

/** Removes from both sets the pairs that have the same amount and `keyOf`, and are `offset` days apart. */
function removePairs(rows: Set<Movement>, lines: Set<Movement>, offset: number, keyOf: (one: Movement) => string) {
  const groups = groupBy([...lines], (line) => `${line.day} ${line.minor} ${keyOf(line)}`);
  const waiting = new Map([...groups].map(([key, group]) => [key, group.values()]));
  for (const row of rows) {
    const line = waiting.get(`${dayAfter(row.day, offset)} ${row.minor} ${keyOf(row)}`)?.next().value;
    if (!line) continue;
    rows.delete(row);
    lines.delete(line);
  }
}

/**
 * The rows and lines that have no counterpart of the same amount within a week. Those with the same reference are
 * paired first, so that the right one is left of several equal amounts.
 */
export function withoutPairs<Row extends Movement, Line extends Movement>(
  rows: readonly Row[],
  lines: readonly Line[],
) {
  const [onlyRows, onlyLines] = [new Set(rows), new Set(lines)];
  const words = new Map(
    [...rows, ...lines].map((one): [Movement, string] => [one, significantWords(one.reference).join('')]),
  );
  // The first pass compares references too. The second, with an empty key, compares only days and amounts.
  for (const keyOf of [(one: Movement) => words.get(one)!, () => ''])
    for (const offset of dayOffsets) removePairs(onlyRows, onlyLines, offset, keyOf);
  return { rows: [...onlyRows], lines: [...onlyLines] };
}

/**
 * Explains a difference between the closing balances. It equals the rows that are only in the list, less the lines that
 * are only in the book, plus what differed before the list began.
 * @param lines the book's lines from a week before the list's first day to its last day
 * @param difference the list's closing balance less the book's; undefined if the list has none
 */
export function compare<Row extends Movement, Line extends Movement>(
  rows: readonly Row[],
  lines: readonly Line[],
  firstDay: string,
  difference: number | undefined,
) {
  const within = withoutPairs(
    rows,
    lines.filter(({ day }) => day >= firstDay),
  );
  const unexplained = (unpaired: readonly Row[]) => (difference ?? 0) - sumMinor(unpaired) + sumMinor(within.lines);
  // A payment from just before the list, such as a cheque, may have reached the bank only now. An equal amount alone
  // does not show this, so it counts only if it explains more of the difference.
  const withoutEarlierPayments = withoutPairs(
    within.rows,
    lines.filter(({ day }) => day < firstDay),
  ).rows;
  const isBetter =
    difference !== undefined && Math.abs(unexplained(withoutEarlierPayments)) < Math.abs(unexplained(within.rows));
  const onlyInList = isBetter ? withoutEarlierPayments : within.rows;
  return {
    onlyInList,
    onlyInBook: within.lines,
    earlier: difference === undefined ? undefined : unexplained(onlyInList),
  };
}
