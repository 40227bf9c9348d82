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

const names = new Map<string, string>();

/** The language's name in itself, such as "Français". Every page names all languages, so their files are not parsed. */
export function languageName(language: string): string {
  const name = names.get(language) ?? (readOwnName(language) || findStandardName(language));
  names.set(language, name);
  return name;
}

/** Matches the entry "language.name", and captures its text with the quotation marks. */
const nameEntry = /"language\.name"\s*:\s*("(?:[^"\\]|\\.)*")/;

function readOwnName(language: string): string | undefined {
  // Decoding the whole file as UTF-8 would take most of the time, so only the name is decoded.
  const quotedName = nameEntry.exec(readFileSync(join(folder, `${language}.json`), 'latin1'))?.[1];
  return quotedName && (JSON.parse(Buffer.from(quotedName, 'latin1').toString()) as string);
}

/** `Intl` gives the tag itself for a language whose name it does not know. */
const findStandardName = (language: string): string =>
  new Intl.DisplayNames(language, { type: 'language' }).of(language) ?? language;
