// Pairs the rows of a bank's list with the entries that record them. The preview and the comparison both use these pairs.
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
  /** Set for an entry that only a row with its own day and words can stand for. */
  readonly isExact?: boolean;
}

/** A bank books a payment up to this many days before or after the day that was entered. */
export const daysApart = 7;

/**
 * Transaction numbers have letters and digits. The same number is in the message of a mobile money service and in its
 * monthly list.
 */
export const transactionNumbers = (reference: string): string[] =>
  (reference.toUpperCase().match(/[\p{L}\p{N}]+(?:\.[\p{L}\p{N}]+)*/gu) ?? []).filter(
    (word) => word.length >= 8 && /\d/.test(word) && /\p{L}/u.test(word),
  );

function describe<One extends Movement>(one: One) {
  const words = significantWords(one.reference);
  const text = words.join('');
  const numbers = transactionNumbers(one.reference);
  return { ...one, one, words, text, numbers, dayNumber: Date.parse(one.day) / 86_400_000 };
}
type Described = ReturnType<typeof describe<Movement>>;
type Fit = (row: Described, line: Described) => boolean;

const isSameParty: Fit = (row, line) => row.partyIds.includes(line.partyIds[0]!);
const isNoOtherParty: Fit = (row, line) => !row.partyIds[0] || !line.partyIds[0] || isSameParty(row, line);
const hasWordsOfEntry: Fit = (row, { words }) => words.length > 0 && words.every((word) => row.words.includes(word));

/** The reasons to pair equal amounts, the strongest first. Many members pay the same dues, so the party comes early. */
const fits: readonly Fit[] = [
  (row, line) => row.day === line.day && (row.text === line.text || row.numbers.some((n) => line.numbers.includes(n))),
  (row, line) => (row.day === line.day || !line.isExact) && hasWordsOfEntry(row, line) && isNoOtherParty(row, line),
  (row, line) => !line.isExact && isSameParty(row, line),
  (row, line) => !line.isExact && !row.partyIds[0],
  (row, line) => !line.isExact && isNoOtherParty(row, line),
];

/** The entry of each row that has one. An entry stands for one row only, so two equal rows are two payments. */
export function findPairs<Line extends Movement>(rows: readonly Movement[], lines: readonly Line[], reach = daysApart) {
  const entries = lines.map(describe);
  const amounts = new Set(lines.map(({ minor }) => minor));
  // Each row is looked up 150 times, which takes seconds for a long list. Most have an amount that no entry has.
  const described = sortBy(rows.filter(({ minor }) => amounts.has(minor)).map(describe), ['day']);
  /** @param rounds for each round, the days from a row to those on which its entry is looked for */
  const pairIn = (rounds: readonly number[][]) => {
    const free = groupBy(entries, ({ dayNumber, minor }) => `${dayNumber} ${minor}`);
    const pairs = new Map<Movement, Line>();
    for (const fit of fits)
      for (const offsets of rounds)
        for (const row of described)
          for (const offset of offsets) {
            if (pairs.has(row.one)) break;
            const ofDay = free[`${row.dayNumber + offset} ${row.minor}`] ?? [];
            const at = ofDay.findIndex((line) => fit(row, line));
            if (at >= 0) pairs.set(row.one, ofDay.splice(at, 1)[0]!.one);
          }
    return pairs;
  };
  const offsets = Array.from({ length: 2 * reach + 1 }, (_, place) => place - reach);
  const nearestFirst = pairIn(
    sortBy(
      offsets.map((offset) => [offset]),
      [([offset]) => Math.abs(offset!)],
    ),
  );
  // If equal payments are all typed some days late, the nearest entry is that of the payment before.
  const inTheirOrder = pairIn([offsets]);
  return inTheirOrder.size > nearestFirst.size ? inTheirOrder : nearestFirst;
}
