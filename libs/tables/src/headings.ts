// Tells what a heading means. The headings of each kind of list are data in libs/languages/headings.
import { countBy, maxBy, orderBy, partition, uniq } from 'es-toolkit';
import { readListHeadings } from '@jointly/languages';
import type { Cell } from './cell';
import { rulesOutAmounts } from './percent-headings';
import { isUnit, isCurrencyCode } from './units';

/** The indexes of the columns that have each meaning. */
export type Columns<Meaning extends string> = Readonly<Partial<Record<Meaning, readonly number[] | undefined>>>;

export interface Match {
  readonly meaning: string;
  /** The languages that have this very heading. Empty if it only contains a known one. */
  readonly languages: readonly string[];
  /** Whether each word is part of a known heading or is harmless, as "EUR" is. Otherwise `meaning` is only a guess. */
  readonly isWhole: boolean;
}
type Matches = readonly (Match | undefined)[];

/** Reduces a text to lower-case words without accents and punctuation: " Téléphone n° " becomes "telephone n". */
export const wordsOf = (text: string): string =>
  text
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .toUpperCase() // makes "ı" equal to "i", and "ß" to "ss"
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim();

const harmlessWords = new Set('in of the en de du des del la el em van di euro euros dollar dollars'.split(' '));

/** Whether a word leaves the meaning of a heading as it is, as a filler word, a number, a currency or a unit does. */
const isHarmless = (word: string): boolean =>
  harmlessWords.has(word) ||
  isCurrencyCode(word.toUpperCase()) ||
  /^\d+$/.test(word) ||
  isUnit(word.replace(/^\d+/, ''));

/** A heading that announces percentages can only have these meanings. Their figures are then not read as money. */
const mayHavePercentages = new Set('tax taxRate discount saved quantity other name article variety title'.split(' '));

/**
 * Gives the function that finds the known heading that a cell equals, or else the longest one that it contains as whole
 * words: "Name of owner" is the owner's name. Letter case, accents, blanks and punctuation are ignored.
 * "Freight %" is unknown, since freight is read as an amount.
 */
export function headingMatcher(kind: string): (cell: Cell) => Match | undefined {
  const knownHeadings = readListHeadings(kind).map(({ language, meaning, text }) => {
    const words = wordsOf(text);
    return { language, meaning, words: ` ${words} `, letters: words.replaceAll(' ', '') };
  });
  return (cell) => {
    if (`${cell}`.length > 60) return undefined;
    const words = ` ${wordsOf(`${cell}`)} `;
    const letters = words.replaceAll(' ', '');
    const equalHeadings = knownHeadings.filter((heading) => heading.letters === letters);
    const containedHeadings = knownHeadings.filter((heading) => words.includes(heading.words));
    const best = equalHeadings[0] ?? maxBy(containedHeadings, (heading) => heading.words.length);
    if (!best) return undefined;
    if (rulesOutAmounts(`${cell}`) && !mayHavePercentages.has(best.meaning)) return undefined;
    const knownWords = new Set(containedHeadings.flatMap((heading) => heading.words.split(' ')));
    const isWhole =
      equalHeadings.length > 0 || words.split(' ').every((word) => knownWords.has(word) || isHarmless(word));
    return { meaning: best.meaning, languages: uniq(equalHeadings.map(({ language }) => language)), isWhole };
  };
}

/** Whether the cell equals a known heading. Only such a match has languages. */
const isExact = (match: Match | undefined): boolean => Boolean(match?.languages.length);

/** Counts the different meanings among the matches of a row's cells. */
export const countMeanings = (matches: Matches): number =>
  new Set(matches.flatMap((match) => match?.meaning ?? [])).size;

/** Counts only the meanings of cells that equal a known heading. */
export const countExactMeanings = (matches: Matches): number => countMeanings(matches.filter(isExact));

/**
 * Groups the indexes of columns by their meaning: "Phone 1" and "Phone 2" are both phones. Within a group, the columns
 * that exactly equal a known heading come first.
 */
export function groupColumnsByMeaning<Meaning extends string>(matches: Matches): Columns<Meaning> {
  const columns: Partial<Record<Meaning, number[]>> = {};
  const [exact, inexact] = partition([...matches.entries()], ([, match]) => isExact(match));
  for (const [index, match] of [...exact, ...inexact]) {
    if (!match) continue;
    const meaning = match.meaning as Meaning;
    columns[meaning] ??= [];
    columns[meaning].push(index);
  }
  return columns;
}

/** The language of most headings, if one has more than all others. */
export function findHeadingLanguage(matches: Matches): string | undefined {
  const counts = countBy(
    matches.flatMap((match) => match?.languages ?? []),
    String,
  );
  const [most, next] = orderBy(Object.entries(counts), [([, count]) => count], ['desc']);
  return most?.[1] === next?.[1] ? undefined : most?.[0];
}
