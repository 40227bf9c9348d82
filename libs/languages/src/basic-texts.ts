// What pages need of every language, whichever one they are in.
import { readBasicTexts, type Key, type Texts } from './files';
import { Messages } from './messages';
import { translatorFor } from './translator';

const textsByLanguage = new Map<string, Texts>();

function loadTexts(language: string): Texts {
  const texts = textsByLanguage.get(language) ?? readBasicTexts(language);
  textsByLanguage.set(language, texts);
  return texts;
}

/** `Intl` gives the tag itself for a language whose name it does not know. */
const findStandardName = (language: string): string =>
  new Intl.DisplayNames(language, { type: 'language' }).of(language) ?? language;

/** The language's name in itself, such as "Français". */
export const languageName = (language: string): string =>
  loadTexts(language)['language.name'] || findStandardName(language);

/** Returns the form of one unit that goes with a number. */
export type Inflect = (count: number) => string;

/** Lists the units in a language's file. One whose text is empty or malformed is written in English. */
export function listUnits(language: string): Inflect[] {
  const texts = loadTexts(language);
  const messages = new Messages(language, texts);
  const write = (key: string, count: number) =>
    messages.tryFormat(key, { count }) ?? translatorFor('en')(key as Key, { count });
  const keys = Object.keys(texts).filter((key) => key.startsWith('unit.'));
  return keys.map((key) => (count) => write(key, count) as string);
}
