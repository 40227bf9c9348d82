import { sortBy } from 'es-toolkit';
import { listRefusalSentences, type RefusalTable } from '@jointly/kernel';
import type { Texts } from '@jointly/languages';

/** The English sentences of refusals are declared beside their rules. Translators get a copy of them in en.json. */
export const refusalTexts = (tables: Readonly<Record<string, RefusalTable>>): Texts =>
  Object.fromEntries(
    Object.values(tables)
      .flatMap(listRefusalSentences)
      .map(([code, sentence]) => [`refusal.${code}`, sentence]),
  );

/** A language's file with further texts, sorted by key and with one message a line, so that git can merge changes. */
export function sortedTexts(file: string, addedTexts: Texts): string {
  const texts = sortBy(Object.entries({ ...(JSON.parse(file) as Texts), ...addedTexts }), [([key]) => key]);
  return `${JSON.stringify(Object.fromEntries(texts), null, 2)}\n`;
}
