import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

const root = resolve(__dirname, '../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');

/** A comment such as `// documents.ts, in campaignShape` names a file in the folder that its section links to. */
function listPlaces(section: string) {
  const [, folder = ''] = /\]\((libs\/[\w/-]+)\)/.exec(section) ?? [];
  const comments = [...section.matchAll(/^\/\/ (\S+\.ts)(?:, in (\w+))?/gm)];
  return comments.map(([, file = '', name = '']) => ({ path: join(folder, file), name }));
}

const places = read('CONTRIBUTING.md').split('\n### ').flatMap(listPlaces);

it.each(places)('The example in CONTRIBUTING.md names a place that exists in $path', ({ path, name }) => {
  expect(read(path)).toContain(name);
});
