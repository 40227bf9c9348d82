// Compares what a person typed with the titles and synonyms of pages and steps.
import { sortBy } from 'es-toolkit';
import type { Translate } from '@jointly/languages';
import { simplify } from '../../components/table/state';

interface Findable {
  readonly title: string;
  readonly synonyms: string;
}

const toWords = (text: string): string[] => simplify(text).match(/[\p{L}\p{N}]+/gu) ?? [];

const shortestBeginning = 3;
const shortestStem = 4;
const longestEnding = 3;

/** Whether a typed word begins a known word, or differs only in its ending, as "closing" does from "close". */
function isLike(typed: string, known: string): boolean {
  if (typed.length < shortestBeginning) return typed === known;
  const stem = typed.slice(0, Math.max(shortestStem, Math.max(typed.length, known.length) - longestEnding));
  return known.startsWith(stem);
}

/** Returns 0 for the best match, and -1 for none. Whole words count more than similar ones, and then titles do. */
function rank(typedWords: readonly string[], { title, synonyms }: Findable): number {
  const titleWords = toWords(title);
  const allWords = [...titleWords, ...toWords(synonyms)];
  const hasSame = (words: string[]) => typedWords.every((typed) => words.includes(typed));
  const hasSimilar = (words: string[]) => typedWords.every((typed) => words.some((known) => isLike(typed, known)));
  return [hasSame(titleWords), hasSame(allWords), hasSimilar(titleWords), hasSimilar(allWords)].indexOf(true);
}

/** Returns the entries that have every typed word, the best first. Words such as "the" and "how" are ignored. */
export function findMatches<Entry extends Findable>(t: Translate, text: string, entries: readonly Entry[]): Entry[] {
  const fillers = toWords(t('search.fillers'));
  const typedWords = toWords(text).filter((word) => !fillers.includes(word));
  if (typedWords.length === 0) return [];
  const matches = entries.filter((entry) => rank(typedWords, entry) >= 0);
  return sortBy(matches, [(entry) => rank(typedWords, entry)]);
}
