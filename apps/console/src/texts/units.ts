// Puts a unit into the singular or the plural: "1 bag", but "5 bags". People type units as free text, in any language.
// The language files have both forms of the common units.
import { memoize, once } from 'es-toolkit';
import { languageTags, listUnits, translatorFor, type Inflect } from '@jointly/languages';

/** Reads the units in a language's file. The map has each unit twice: under its singular and under its plural. */
function loadUnits(language: string): Map<string, Inflect> {
  const units = new Map<string, Inflect>();
  for (const writeUnit of listUnits(language)) {
    const singular = writeUnit(1);
    const plural = writeUnit(5);
    units.set(singular, writeUnit).set(plural, writeUnit);
  }
  return units;
}

const unitsByLanguage = once(() => new Map(languageTags().map((tag) => [tag, loadUnits(tag)])));

/**
 * Merges the units of all languages. If several languages have a word, the reader's language wins, or else the first.
 */
const unitsFor = memoize((locale: string): ReadonlyMap<string, Inflect> => {
  const unitsOfReader = unitsByLanguage().get(translatorFor(locale).language);
  const unitsByPreference = [unitsOfReader, ...unitsByLanguage().values()];
  // Later entries of a map replace earlier ones, so the preferred language comes last.
  return new Map(unitsByPreference.toReversed().flatMap((units) => [...(units ?? [])]));
});

/** The form of a known word that goes with this number, in the language and the letter case in which it was typed. */
function inflect(count: number, word: string, locale: string): string | undefined {
  const lowerCase = word.toLowerCase();
  const writeUnit = unitsFor(locale).get(lowerCase);
  const form = writeUnit?.(count);
  if (!form || word === lowerCase) return form;
  const isAllCapitals = word === word.toUpperCase();
  if (isAllCapitals) return form.toUpperCase();
  const typedInitial = word.charAt(0);
  return typedInitial + form.slice(1);
}

/** Matches the word that is counted: "bag" in "bag of 25 kg" and in "paper bag", "sac" in "sac de jute". */
const countedWord = /\p{L}+(?= (?:of|de|en|à) | d[’']|,| \(|$)/u;

/**
 * Matches a word that looks like a noun in the singular: it has at least four letters, and does not end in "s" or "x".
 * Symbols such as "kg" and "kWh" are shorter.
 */
const singularNoun = /^[a-zà-ÿ]{3,}[^sx\P{L}]$/iu;

/** Returns the form of a known unit that goes with this number. Any other text, such as "February", stays as it is. */
export const knownUnitFor = (count: number, unit: string, locale: string): string =>
  unit.replace(countedWord, (word) => inflect(count, word, locale) ?? word);

/** The form of a unit that goes with this number. The plural of an unknown word is not guessed: "40 × lectern". */
export function unitFor(count: number, unit: string, locale: string): string {
  const beginsWithDigit = /\p{N}/u.test(unit.charAt(0));
  if (beginsWithDigit) return unit;
  const isUnknownNoun = singularNoun.test(unit) && !unitsFor(locale).has(unit.toLowerCase());
  if (isUnknownNoun) return count === 1 ? unit : `× ${unit}`;
  return knownUnitFor(count, unit, locale);
}
