// Tells what a heading means. The headings of each kind of list are data in libs/languages/headings.
import { countBy, maxBy, orderBy, sortBy, uniq } from 'es-toolkit';
import { headingsOf } from '@jointly/languages';
import type { Cell } from './cell';

/** The indexes of the columns that have each meaning. */
export type Columns<Meaning extends string> = Readonly<Partial<Record<Meaning, readonly number[] | undefined>>>;

export interface Match {
  readonly meaning: string;
  /** The languages that have this very heading. Empty if it only contains a known one. */
  readonly languages: readonly string[];
}
type Matches = readonly (Match | undefined)[];

/** "  Téléphone n° " is "telephone n". */
export const wordsOf = (text: string): string =>
  text
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .toUpperCase() // makes "ı" equal to "i", and "ß" to "ss"
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim();

/**
 * Gives the function that finds the known heading that a cell equals, or else the longest one that it contains as whole
 * words: "Name of owner" is the owner's name. Letter case, accents, blanks and punctuation are ignored.
 */
export function headingMatcher(kind: string): (cell: Cell) => Match | undefined {
  const known = headingsOf(kind).map(({ language, meaning, text }) => {
    const words = wordsOf(text);
    return { language, meaning, words: ` ${words} `, letters: words.replaceAll(' ', '') };
  });
  return (cell) => {
    if (`${cell}`.length > 60) return undefined;
    const words = ` ${wordsOf(`${cell}`)} `;
    const letters = words.replaceAll(' ', '');
    const equal = known.filter((one) => one.letters === letters);
    const best =
      equal[0] ??
      maxBy(
        known.filter((one) => words.includes(one.words)),
        (one) => one.words.length,
      );
    return best && { meaning: best.meaning, languages: uniq(equal.map(({ language }) => language)) };
  };
}

const isWhole = (match: Match | undefined): boolean => Boolean(match?.languages.length);

export const countMeanings = (matches: Matches, isWholeOnly = false): number =>
  new Set(matches.flatMap((match) => (match && (!isWholeOnly || isWhole(match)) ? match.meaning : []))).size;

/** "Phone 1" and "Phone 2" are both phones. A column with a whole heading comes first. */
export function columnsOf<Meaning extends string>(matches: Matches): Columns<Meaning> {
  const columns: Partial<Record<Meaning, number[]>> = {};
  for (const [index, match] of sortBy([...matches.entries()], [([, one]) => Number(!isWhole(one))]))
    if (match) (columns[match.meaning as Meaning] ??= []).push(index);
  return columns;
}

/** The language of most headings, if one has more than all others. */
export function languageOf(matches: Matches): string | undefined {
  const counts = countBy(
    matches.flatMap((match) => match?.languages ?? []),
    String,
  );
  const [most, next] = orderBy(Object.entries(counts), [([, count]) => count], ['desc']);
  return most?.[1] === next?.[1] ? undefined : most?.[0];
}
