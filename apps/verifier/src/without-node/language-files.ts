// The offline verifier runs in a browser, so its bundle has this file in place of `node:fs` and `node:path`. Only
// `@jointly/languages` uses them there, to read files such as en.json. These functions serve it the texts from memory.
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
