// Each file in ../headings has the headings of one kind of list: by language, then by meaning, separated by commas.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mapValues } from 'es-toolkit';

export function headingsOf(kind: string): Record<string, Record<string, string[]>> {
  const text = readFileSync(join(__dirname, '../headings', `${kind}.json`), 'utf8');
  const languages = JSON.parse(text.trim()) as Record<string, Record<string, string>>;
  return mapValues(languages, (meanings) => mapValues(meanings, (names) => names.split(',')));
}
