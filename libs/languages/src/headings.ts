// Each file in ../headings has the headings of one kind of list: by language, then by meaning, separated by commas.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Reads the column headings by which an uploaded list of this kind is understood, in all languages. */
export function readListHeadings(kind: string) {
  const json = readFileSync(join(__dirname, '../headings', `${kind}.json`), 'utf8');
  const byLanguage = JSON.parse(json.trim()) as Record<string, Record<string, string>>;
  const headings: { language: string; meaning: string; text: string }[] = [];
  for (const [language, byMeaning] of Object.entries(byLanguage)) {
    for (const [meaning, texts] of Object.entries(byMeaning)) {
      for (const text of texts.split(',')) headings.push({ language, meaning, text });
    }
  }
  return headings;
}
