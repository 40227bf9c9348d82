// Units are words that people typed. The common ones have a plural in the language files.
import { memoize, once } from 'es-toolkit';
import { languageTags, readLanguageFile, translatorFor, type NameIn } from '@jointly/languages';

type Inflect = (count: number) => string;

/** Each unit that a language knows, by its singular and by its plural. */
function loadUnits(language: string): Map<string, Inflect> {
  const t = translatorFor(language);
  const names = Object.keys(readLanguageFile(language)).flatMap((key) => /^unit\.(\w+)$/.exec(key)?.[1] ?? []);
  const units = new Map<string, Inflect>();
  for (const name of names) {
    const writeUnit: Inflect = (count) => t(`unit.${name as NameIn<'unit'>}`, { count });
    const singular = writeUnit(1);
    const plural = writeUnit(5);
    units.set(singular, writeUnit).set(plural, writeUnit);
  }
  return units;
}

const unitsByLanguage = once(() => new Map(languageTags().map((tag) => [tag, loadUnits(tag)])));

/** The units of all languages. A word that several of them have belongs to the reader's, or else to the first. */
const unitsFor = memoize((locale: string): ReadonlyMap<string, Inflect> => {
  const languages = [unitsByLanguage().get(translatorFor(locale).language), ...unitsByLanguage().values()];
  // Later entries of a map replace earlier ones, so the preferred language comes last.
  return new Map(languages.toReversed().flatMap((units) => [...(units ?? [])]));
});

/** The form of a known word that goes with this number, in the language and the letter case in which it was typed. */
function inflect(count: number, word: string, locale: string): string | undefined {
  const lowerCase = word.toLowerCase();
  const form = unitsFor(locale).get(lowerCase)?.(count);
  if (!form || word === lowerCase) return form;
  return word === word.toUpperCase() ? form.toUpperCase() : word.charAt(0) + form.slice(1);
}

/** The word that is counted: "bag" in "bag of 25 kg" and in "paper bag", "sac" in "sac de jute". */
const countedWord = /\p{L}+(?= (?:of|de|en|à) | d[’']|,| \(|$)/u;

/** A noun in the singular, as far as its spelling tells. Symbols such as "kg" and "kWh" are shorter. */
const singularNoun = /^[a-zà-ÿ]{3,}[^sx\P{L}]$/iu;

/** A text that is no known unit stays as it is, such as the month in "18 February". */
export const knownUnitFor = (count: number, unit: string, locale: string): string =>
  unit.replace(countedWord, (word) => inflect(count, word, locale) ?? word);

/** The form of a unit that goes with this number. The plural of an unknown word is not guessed: "40 × lectern". */
export function unitFor(count: number, unit: string, locale: string): string {
  const beginsWithDigit = /\p{N}/u.test(unit.charAt(0));
  if (beginsWithDigit) return unit;
  const isUnknown = singularNoun.test(unit) && !unitsFor(locale).has(unit.toLowerCase());
  if (isUnknown) return count === 1 ? unit : `× ${unit}`;
  return knownUnitFor(count, unit, locale);
}
