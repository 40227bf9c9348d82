import { readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { readLanguageFile } from '@jointly/languages';

const folder = resolve(__dirname, '../../docs/guides');
const menuButton = '⋯';
const texts = new Set([...Object.values(readLanguageFile('en')), menuButton]);

it.each(readdirSync(folder))('Every bold phrase in the guide %s is a text of the console', (name) => {
  const guide = readFileSync(resolve(folder, name), 'utf8').replace(/\s+/g, ' ');
  const bold = [...guide.matchAll(/\*\*(.+?)\*\*/g)].map(([, words]) => words!);
  expect(bold.length).toBeGreaterThan(10);
  expect(bold.filter((words) => !texts.has(words))).toEqual([]);
});
