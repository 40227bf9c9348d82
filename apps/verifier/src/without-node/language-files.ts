// Replaces `node:fs` and `node:path` in the verifier's bundle, where only the languages use them to read their files.
import type { Texts } from '@jointly/languages';

let textsByLanguage: Readonly<Record<string, Texts>> = {};

/** Call this with the texts that the page contains, before the first translation. */
export function provideTexts(texts: typeof textsByLanguage): void {
  textsByLanguage = texts;
}

/** All files are in one folder, so a path is just the file's name. */
export const join = (_folder: string, name: string): string => name;

export const readdirSync = (): string[] => Object.keys(textsByLanguage).map((language) => `${language}.json`);

export const readFileSync = (name: string): string => JSON.stringify(textsByLanguage[name.replace('.json', '')]);
