import { readdirSync, readFileSync } from 'node:fs';
import { withQuery } from './with-query';

it('A link with further parameters keeps its firm', () => {
  expect(withQuery('/village/money?for=mill', { form: 'writeOff' })).toBe('/village/money?for=mill&form=writeOff');
});

it('No page appends a path or parameters to a link, which may end in a firm', () => {
  const folder = 'apps/console/src';
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => /\.tsx?$/.test(name));
  const appendedText = /\$\{[\w.]*linkTo\([^)]*\)\}[?/]|linkTo\([^)]*\) \+/;
  expect(files.filter((name) => appendedText.test(readFileSync(`${folder}/${name}`, 'utf8')))).toEqual([]);
});
