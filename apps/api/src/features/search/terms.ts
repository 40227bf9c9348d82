// Reads what a person typed into the search box, and compares it with what can be found.
import { compact } from 'es-toolkit';
import { currencyDigits, type Currency, type Money } from '@jointly/kernel';
import { memberNumberKey, namesMeasure, writtenFigure } from '@jointly/tables';
import { plain } from '../../core/lists/search';

/**
 * The values by which a search finds something. They are joined into one string, with a line break before and after
 * each value: "\nfirst\nsecond\n". So `includes('fir')` finds a part of a value, and `includes('\nfirst\n')` a whole
 * one.
 */
export interface Findable {
  /** Names, numbers and references. A part of one is enough. */
  readonly texts: string;
  /** Values that match only as a whole, such as amounts. */
  readonly keys: string;
}

/** A word or a figure of the search. */
export interface Term {
  readonly text: string;
  /**
   * What is looked for in `Findable.keys`: the amounts that the text can mean, or else the text. Each has line breaks
   * around it.
   */
  readonly keys: readonly string[];
}

type Optional<Value> = readonly (Value | null | undefined)[];

interface Values {
  readonly names?: Optional<string>;
  /** "M-12" and "2026-000012" are also found by "12". */
  readonly numbers?: Optional<string>;
  /** It is found with and without leading zeros. */
  readonly memberNumber?: string | null;
  /** Codes, such as payment references, match only as a whole. */
  readonly codes?: Optional<string>;
  readonly amounts?: Optional<Money>;
}

const betweenBreaks = (values: readonly string[]): string => ['', ...values, ''].join('\n');

const toMemberKey = (number: string): string => `#${memberNumberKey(plain(number))}`;

const toDecimalText = ({ minor, currency }: Money): string => `${Math.abs(minor) / 10 ** currencyDigits(currency)}`;

/** The digits at the end of a number without leading zeros: ["12"] for "2026-000012". Empty if there are none. */
function extractLastDigits(number: string): string[] {
  const digits = /[1-9]\d*$/.exec(number)?.[0];
  return digits ? [digits] : [];
}

/** Prepares values for searching. `plain` removes case, accents, apostrophes, hyphens and blanks. */
export function toFindable({ names = [], numbers = [], codes = [], amounts = [], memberNumber }: Values): Findable {
  return {
    texts: betweenBreaks(compact([...names, ...numbers]).map(plain)),
    keys: betweenBreaks([
      ...compact(numbers).flatMap(extractLastDigits),
      ...compact([memberNumber]).map(toMemberKey),
      ...compact(codes).map(plain),
      ...compact(amounts).map(toDecimalText),
    ]),
  };
}

/**
 * Returns the amounts that a text can mean. "9,360" means 9360, and also 9.36 in a currency with three decimals. A text
 * with leading zeros, such as "000017", is taken for a document's number and gives no amount.
 */
function readAmounts(text: string, currency: Currency): string[] {
  const figure = writtenFigure(text);
  const hasLeadingZero = /^\s*0\d/.test(text);
  if (!figure || hasLeadingZero || !namesMeasure(figure.words, { currency })) return [];
  const possibleMeanings = currencyDigits(currency) > 2 ? 2 : 1;
  return figure.values.slice(0, possibleMeanings).map(({ value }) => value);
}

/** Matches the blanks between words, but not those between the groups of a figure, as in "9 360" and "4512 3397". */
const betweenWords = /(?<!(?:^|\s)\d+)\s+|\s+(?!\d{3,4}(?!\d))/;

/** Terms beyond this number are ignored, since each term has to be compared with every entry. */
const mostTerms = 6;

/** The terms of a search. An amount such as "9 360,00" or "ETB 9,360" is one term. */
export function readTerms(search: string, currency: Currency): Term[] {
  const isAmount = readAmounts(search, currency).length > 0;
  const words = isAmount ? [search] : search.split(betweenWords);
  return words
    .map((word) => ({ text: plain(word), amounts: readAmounts(word, currency) }))
    .filter(({ text }) => text !== '')
    .slice(0, mostTerms)
    .map(({ text, amounts }) => ({
      text,
      keys: [...(amounts.length > 0 ? amounts : [text]), ...(/\d/.test(text) ? [toMemberKey(text)] : [])].map((key) =>
        betweenBreaks([key]),
      ),
    }));
}

/** How well something matches. Better matches are listed first. */
export const ranks = { none: 0, part: 1, whole: 2 } as const;

export function rankTerm({ text, keys }: Term, findable: Findable): number {
  if (keys.some((key) => findable.keys.includes(key))) return ranks.whole;
  if (!findable.texts.includes(text)) return ranks.none;
  return findable.texts.includes(`\n${text}\n`) ? ranks.whole : ranks.part;
}

/**
 * Returns how well something matches all terms, which is the rank of the term that matches worst.
 * @param isOtherwiseMet whether a term matches something related, such as the name of an invoice's member
 */
export function rank(terms: readonly Term[], findable: Findable, isOtherwiseMet?: (term: Term) => boolean): number {
  let worst: number = ranks.whole;
  for (const term of terms) {
    let termRank = rankTerm(term, findable);
    if (termRank === ranks.none && isOtherwiseMet?.(term)) termRank = ranks.part;
    worst = Math.min(worst, termRank);
    if (worst === ranks.none) break;
  }
  return worst;
}
