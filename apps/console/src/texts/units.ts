// Units are words that people typed. The common ones have a plural in the language files.
import { languageTags, textsOf, translatorFor, type NameIn } from '@jointly/languages';

type Inflect = (count: number) => string;

/** Each unit that a language knows, by its singular and by its plural. */
function getUnits(language: string): Map<string, Inflect> {
  const t = translatorFor(language);
  const names = Object.keys(textsOf(language)).flatMap((key) => /^unit\.(\w+)$/.exec(key)?.[1] ?? []);
  return new Map(
    names.flatMap((name) => {
      const inflect: Inflect = (count) => t(`unit.${name as NameIn<'unit'>}`, { count });
      // 1 gives the singular, and 5 the plural.
      return [1, 5].map((count) => [inflect(count), inflect] as const);
    }),
  );
}

let unitsByLanguage: ReadonlyMap<string, ReadonlyMap<string, Inflect>> | undefined;

/** The form of a unit that goes with this number. It stays in the language in which it was typed. */
export function unitFor(count: number, unit: string, locale: string): string {
  unitsByLanguage ??= new Map(languageTags().map((tag) => [tag, getUnits(tag)]));
  const languages = [unitsByLanguage.get(translatorFor(locale).language), ...unitsByLanguage.values()];
  return languages.find((units) => units?.has(unit))?.get(unit)?.(count) ?? unit;
}
