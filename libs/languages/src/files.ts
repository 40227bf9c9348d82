// Each file in ../texts is a language. A file is read when its language is first needed.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type english from '../texts/en.json';

export type Key = keyof typeof english;

/** Messages in ICU MessageFormat, by their keys. */
export type Texts = Readonly<Record<string, string>>;

const folder = join(__dirname, '../texts');

let tags: readonly string[] | undefined;

/** Matches the name of a language's file, such as "pt-BR.json", and captures its tag. */
const languageFile = /^([a-z]{2,3}(?:-\w+)*)\.json$/;

/** The names of the files, such as "en" and "pt-BR". */
export function languageTags(): readonly string[] {
  tags ??= readdirSync(folder)
    .flatMap((file) => languageFile.exec(file)?.[1] ?? [])
    .sort();
  return tags;
}

/** The language whose file fits a tag best: "fr" for "fr-SN". Undefined if there is no file in this language. */
export function findLanguage(tag: string | null | undefined): string | undefined {
  const wantedTag = tag?.toLowerCase() ?? '';
  const tagsOfLanguage = languageTags().filter((fileTag) => fileTag.split('-')[0] === wantedTag.split('-')[0]);
  // The tags are sorted, so the last one that fits is the most specific: "pt-BR" comes after "pt".
  const closestTag = tagsOfLanguage.findLast((fileTag) => coversTag(fileTag.toLowerCase(), wantedTag));
  return closestTag ?? tagsOfLanguage[0];
}

/** A tag covers itself and its more specific forms: "pt" covers "pt" and "pt-br". */
const coversTag = (generalTag: string, tag: string): boolean => tag === generalTag || tag.startsWith(`${generalTag}-`);

/** Reads the file of a language. Editors on Windows put a byte-order mark before the text. */
export function readLanguageFile(language: string): Texts {
  const file = join(folder, `${language}.json`);
  try {
    return JSON.parse(readFileSync(file, 'utf8').replace(/^\uFEFF/, '')) as Texts;
  } catch (cause) {
    throw new Error(`${file} can’t be read. It has to be valid JSON in UTF-8.`, { cause });
  }
}

/** Matches an entry such as `"language.name": "Français"` or `"unit.bag": "…"`. */
const basicEntry = /"(?:language|unit)\.\w+"\s*:\s*"(?:[^"\\]|\\.)*"/g;

/** Reads only a language's name, locale and units. Pages need these of all languages, and a whole file is slow to parse. */
export function readBasicTexts(language: string): Texts {
  // Decoding the whole file as UTF-8 would take most of the time, so only the entries are decoded.
  const entries = readFileSync(join(folder, `${language}.json`), 'latin1').match(basicEntry) ?? [];
  return JSON.parse(Buffer.from(`{${entries.join()}}`, 'latin1').toString()) as Texts;
}
