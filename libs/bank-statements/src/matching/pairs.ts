// Pairs the rows of a bank's list with the entries that record them. The preview and the comparison both use these
// pairs.
import { groupBy, sortBy } from 'es-toolkit';
import { significantWords } from './parties-named';

/** A row of the list, or an entry of the book. */
export interface Movement {
  /** Such as "2027-01-18". */
  readonly day: string;
  /** In minor units, below zero if money went out. */
  readonly minor: number;
  readonly reference: string;
  /** The parties that a row names, or the party of an entry. The book's own entries have none. */
  readonly partyIds: readonly string[];
  /** Set for an entry that may be paired only with a row that has the entry's day and the entry's words. */
  readonly isExact?: boolean;
}

/** A bank books a payment up to this many days before or after the day that was entered. */
export const daysApart = 7;

/**
 * Finds the transaction numbers in a reference: words of at least eight characters with both letters and digits. A
 * mobile money service writes the same number in its message and in its monthly list.
 */
export const transactionNumbers = (reference: string): string[] =>
  (reference.toUpperCase().match(/[\p{L}\p{N}]+(?:\.[\p{L}\p{N}]+)*/gu) ?? []).filter(
    (word) => word.length >= 8 && /\d/.test(word) && /\p{L}/u.test(word),
  );

const dayMs = 86_400_000;

/** A movement with its reference and its day in a form that is quick to compare. */
interface Described<Original extends Movement = Movement> extends Movement {
  readonly original: Original;
  readonly words: readonly string[];
  readonly text: string;
  readonly numbers: readonly string[];
  readonly dayNumber: number;
}

function describe<Original extends Movement>(original: Original): Described<Original> {
  const words = significantWords(original.reference);
  const numbers = transactionNumbers(original.reference);
  return { ...original, original, words, text: words.join(''), numbers, dayNumber: Date.parse(original.day) / dayMs };
}

/** Whether an entry of the book (`line`) can be the record of a row with the same amount. */
type Fit = (row: Described, line: Described) => boolean;

const isSameParty: Fit = (row, line) => line.partyIds[0] !== undefined && row.partyIds.includes(line.partyIds[0]);
const isNoOtherParty: Fit = (row, line) => !row.partyIds[0] || !line.partyIds[0] || isSameParty(row, line);
const hasSameReference: Fit = (row, line) =>
  row.text === line.text || row.numbers.some((number) => line.numbers.includes(number));
const hasWordsOfEntry: Fit = (row, { words }) => words.length > 0 && words.every((word) => row.words.includes(word));

/** The reasons to pair equal amounts, the strongest first. Many members pay the same dues, so the party comes early. */
const fits: readonly Fit[] = [
  (row, line) => row.day === line.day && hasSameReference(row, line),
  (row, line) => (row.day === line.day || !line.isExact) && hasWordsOfEntry(row, line) && isNoOtherParty(row, line),
  (row, line) => !line.isExact && isSameParty(row, line),
  (row, line) => !line.isExact && !row.partyIds[0],
  (row, line) => !line.isExact && isNoOtherParty(row, line),
];

/**
 * Finds the entry that records each row, if there is one. An entry records only one row, so two equal rows are two
 * payments. Two ways of pairing are tried, and the one with more pairs wins.
 * @param maxDaysApart the most days between a row and its entry
 */
export function findPairs<Line extends Movement>(
  rows: readonly Movement[],
  lines: readonly Line[],
  maxDaysApart = daysApart,
) {
  const entries = lines.map(describe);
  const amounts = new Set(lines.map(({ minor }) => minor));
  // Rows with an amount that no entry has are dropped first. Each remaining row is looked up as many as 150 times.
  const describedRows = sortBy(rows.filter(({ minor }) => amounts.has(minor)).map(describe), ['day']);
  // The days from a row to its entry, such as -7 to 7.
  const offsets = Array.from({ length: 2 * maxDaysApart + 1 }, (_, index) => index - maxDaysApart);
  const roundsByDistance = offsets
    .toSorted((left, right) => Math.abs(left) - Math.abs(right))
    .map((offset) => [offset]);
  const pairsByNearestDay = pairInRounds(describedRows, entries, roundsByDistance);
  // If equal payments were all entered some days late, the entry nearest to a row records the payment before that row.
  // So the second way gives each row the earliest entry that fits.
  const pairsByEarliestDay = pairInRounds(describedRows, entries, [offsets]);
  return pairsByEarliestDay.size > pairsByNearestDay.size ? pairsByEarliestDay : pairsByNearestDay;
}

/**
 * Tries each reason to pair in turn. In each round, every row that has no entry yet takes the first free one that fits.
 * @param rounds for each round, the days from a row to those on which its entry is looked for
 */
function pairInRounds<Line extends Movement>(
  rows: readonly Described[],
  entries: readonly Described<Line>[],
  rounds: readonly (readonly number[])[],
): Map<Movement, Line> {
  const freeEntries = groupBy(entries, ({ dayNumber, minor }) => `${dayNumber} ${minor}`);
  const pairs = new Map<Movement, Line>();

  function pairRow(row: Described, fit: Fit, offsets: readonly number[]): void {
    for (const offset of offsets) {
      const candidates = freeEntries[`${row.dayNumber + offset} ${row.minor}`] ?? [];
      const entry = candidates.find((candidate) => fit(row, candidate));
      if (!entry) continue;
      candidates.splice(candidates.indexOf(entry), 1);
      pairs.set(row.original, entry.original);
      return;
    }
  }

  for (const fit of fits)
    for (const offsets of rounds) {
      for (const row of rows) if (!pairs.has(row.original)) pairRow(row, fit, offsets);
    }
  return pairs;
}
