// Pairs the rows of a bank's list with the entries that record them in the association's bookkeeping ("the book"). A
// row that has an entry need not be entered again.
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

/** Whether an entry of the book can be the record of a row with the same amount. */
type Fit = (row: Described, entry: Described) => boolean;

const hasParty = ({ partyIds }: Described): boolean => Boolean(partyIds[0]);

function isSameParty(row: Described, entry: Described): boolean {
  const [entryPartyId] = entry.partyIds;
  return entryPartyId !== undefined && row.partyIds.includes(entryPartyId);
}

const isNoOtherParty: Fit = (row, entry) => !hasParty(row) || !hasParty(entry) || isSameParty(row, entry);

function hasSameDayAndReference(row: Described, entry: Described): boolean {
  if (row.day !== entry.day) return false;
  return row.text === entry.text || row.numbers.some((number) => entry.numbers.includes(number));
}

function hasWordsOfEntry(row: Described, entry: Described): boolean {
  if (entry.isExact && row.day !== entry.day) return false;
  const hasAllWords = entry.words.length > 0 && entry.words.every((word) => row.words.includes(word));
  return hasAllWords && isNoOtherParty(row, entry);
}

/** The reasons to pair equal amounts, the strongest first. Many members pay the same dues, so the party comes early. */
const fits: readonly Fit[] = [
  hasSameDayAndReference,
  hasWordsOfEntry,
  (row, entry) => !entry.isExact && isSameParty(row, entry),
  (row, entry) => !entry.isExact && !hasParty(row),
  (row, entry) => !entry.isExact && isNoOtherParty(row, entry),
];

/**
 * Finds the entry that records each row, if there is one. An entry records only one row, so two equal rows are two
 * payments. Two ways of pairing are tried, and the one with more pairs wins.
 * @param maxDaysApart the most days between a row and its entry
 */
export function findPairs<Entry extends Movement>(
  rows: readonly Movement[],
  bookEntries: readonly Entry[],
  maxDaysApart = daysApart,
) {
  const entries = bookEntries.map(describe);
  const amounts = new Set(bookEntries.map(({ minor }) => minor));
  // Rows with an amount that no entry has are dropped first. Each remaining row is looked up as many as 150 times.
  const pairableRows = rows.filter(({ minor }) => amounts.has(minor));
  const describedRows = sortBy(pairableRows.map(describe), ['day']);
  // The days from a row to its entry, such as -7 to 7.
  const offsets = Array.from({ length: 2 * maxDaysApart + 1 }, (_, index) => index - maxDaysApart);
  const roundsByDistance = offsets
    .toSorted((left, right) => Math.abs(left) - Math.abs(right))
    .map((offset) => [offset]);
  const pairsByNearestDay = pairInRounds(describedRows, entries, roundsByDistance);
  // If equal payments were all entered some days late, the entry nearest to a row records the payment before that row.
  // So the second way gives each row the earliest entry that fits.
  const oneRoundForAllDays = [offsets];
  const pairsByEarliestDay = pairInRounds(describedRows, entries, oneRoundForAllDays);
  return pairsByEarliestDay.size > pairsByNearestDay.size ? pairsByEarliestDay : pairsByNearestDay;
}

/**
 * Tries each reason to pair in turn. In each round, every row that has no entry yet takes the first free one that fits.
 * @param rounds for each round, the days from a row to those on which its entry is looked for
 */
function pairInRounds<Entry extends Movement>(
  rows: readonly Described[],
  entries: readonly Described<Entry>[],
  rounds: readonly (readonly number[])[],
): Map<Movement, Entry> {
  const freeEntries = groupBy(entries, ({ dayNumber, minor }) => `${dayNumber} ${minor}`);
  const pairs = new Map<Movement, Entry>();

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
