import { readFileSync } from 'node:fs';

function readBundle(entry: string): string {
  const [path] = /dist\/bundles\/[\w.]+/.exec(readFileSync(entry, 'utf8'))!;
  return readFileSync(path, 'latin1');
}

// One import of the domain, also through a library, makes the first page declare all commands and events again.
test('The server’s bundle contains the domain, and the console’s does not', () => {
  const hasDomain = (entry: string) => readBundle(entry).includes('collectEvents(');
  expect(['dist/apps/api/src/main.js', 'dist/apps/console/src/respond.js'].map(hasDomain)).toEqual([true, false]);
});
