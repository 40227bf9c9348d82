// Programs read downloads by the place or the heading of a column. `downloads.json` pins both: add a new download to it,
// or a new column at the end of its lines, and change nothing else.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readLanguageFile, translatorFor } from '@jointly/languages';
import { downloadColumns, listHeadings, type DownloadName } from '../../apps/console/src/downloads/columns';

const pinned = JSON.parse(readFileSync(join(__dirname, 'downloads.json'), 'utf8')) as Record<string, object>;
const names = Object.keys(downloadColumns) as DownloadName[];
const values = { currency: 'EUR', unit: 'kg', year: '2026', previous: '2025' };

it.each(names)('The download %s keeps its released column headings in English, French and Spanish', (name) => {
  const headIn = (language: string) => listHeadings(translatorFor(language), name, values).join(' | ');
  expect({ en: headIn('en'), fr: headIn('fr'), es: headIn('es') }).toEqual(pinned[name]);
});

it('Every download that downloads.json lists still exists', () => {
  expect(Object.keys(pinned).filter((name) => !(name in downloadColumns))).toEqual([]);
});

it('en.json has a heading for every column of every download, and no unused ones', () => {
  const needed = names.flatMap((name) =>
    downloadColumns[name].map((column) => `downloads.${name.split('.')[0]}.${column}`),
  );
  const given = Object.keys(readLanguageFile('en')).filter((key) => key.startsWith('downloads.'));
  expect(new Set([...given, 'downloads.report.part'])).toEqual(new Set(needed));
});

it('Every page that offers a download takes its column headings from the central list', () => {
  const folder = join(__dirname, '../../apps/console/src');
  const undeclared = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /^(pages|parts).*(?<!\.spec|\.fixture)\.tsx?$/.test(file))
    .filter((file) => {
      const source = readFileSync(join(folder, file), 'utf8');
      const makesSheet = /<Download\s|sendIfAsked|\): Sheet\b/.test(source);
      return makesSheet && /\bhead(,| \}| = (?!listHeadings\()|: (?!listHeadings\())/.test(source);
    });
  expect(undeclared).toEqual([]);
});
