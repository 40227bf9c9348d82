// Each file in ../headings has the headings of one kind of list: by language, then by meaning, separated by commas.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export function headingsOf(kind: string) {
  const json = readFileSync(join(__dirname, '../headings', `${kind}.json`), 'utf8');
  return Object.entries(JSON.parse(json.trim()) as Record<string, Record<string, string>>).flatMap(([language, all]) =>
    Object.entries(all).flatMap(([meaning, texts]) => texts.split(',').map((text) => ({ language, meaning, text }))),
  );
}
