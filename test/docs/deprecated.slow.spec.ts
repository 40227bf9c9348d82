import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { compact, difference, groupBy, memoize } from 'es-toolkit';
import { deprecations } from '../../apps/api/src/core/graphql/deprecations';
import {
  current,
  currentNames,
  deprecated,
  deprecatedInCalls,
  deprecatedInDocument,
  deprecatedInProse,
  namesIn,
} from './deprecated-parts';

const root = resolve(__dirname, '../..');
const read = memoize((path: string): string => readFileSync(join(root, path), 'utf8'));
const listFolder = (folder: string): string[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((path) => join(folder, path));
const files = ['README.md', ...listFolder('docs'), ...listFolder('apps')]
  .map((path) => path.replaceAll(sep, '/'))
  .filter((path) => /\.(md|graphql|tsx?|mjs)$/.test(path))
  .filter((path) => !/node_modules|\/testing\/|\.(d|spec|fixture|generated)\.ts$|schema\.graphql$/.test(path));
const sources = files.filter((path) => /\.(tsx?|mjs)$/.test(path));

const capturesOf = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, part]) => part!);

/** Replaces each `${name}` with the template of that name, from the same file or else from one that exports it. */
function fillTemplate(template: string, path: string): string {
  return template.replaceAll(/\$\{(\w+)\}/g, (_, name: string) => {
    const declaration = `const ${name} = \``;
    const home = read(path).includes(declaration)
      ? path
      : sources.find((source) => read(source).includes(`export ${declaration}`));
    return home ? capturesOf(read(home), new RegExp(`${declaration}([^\`]*)`, 'g'))[0]! : name;
  });
}

/** The GraphQL in a file: all of it, its code blocks, or the strings that begin like a document. */
function documentsIn(path: string): string[] {
  const text = read(path);
  if (path.endsWith('.graphql')) return [text];
  if (path.endsWith('.md')) return capturesOf(text, /```graphql\n(.*?)```/gs);
  const strings = text.matchAll(/(['`])(\s*(?:query|mutation|subscription|fragment|[{#])\s.*?)(?<!\\)\1/gs);
  return [...strings].map(([, , template]) => fillTemplate(template!, path));
}

const located = (place: string, uses: readonly string[]): string[] => uses.map((use) => `${place}: ${use}`);

describe('The search for deprecated parts', () => {
  it.each([
    '{ myObligations { id } }',
    '{ enterprises(first: 1, byName: true) { totalCount } }',
    'fragment Gain on JointSale { savings { basis } }',
    'mutation { recordSaleCost(input: { costId: "1" }) { consistencyToken } }',
  ])('finds the one in %s', (document) => {
    expect(deprecatedInDocument(document)).toHaveLength(1);
  });

  it('finds mutations and their input fields in code', () => {
    expect(deprecatedInCalls(`defineForm('enterIncome')`)).toEqual(['enterIncome']);
    expect(deprecatedInCalls('<Form mutation="recordSaleCost" values={{ costId }} />')).toEqual(['costId']);
    expect(deprecatedInCalls('<Form mutation="voidAssetCost" values={{ costId }} />')).toEqual([]);
  });

  it('ignores a name in prose that a current field has too', () => {
    const prose = '`kept`, `ResultRow.kept`, `ClusterMonth.kept` and `openItems(first: 1)`';
    expect(deprecatedInProse(prose)).toEqual(['ClusterMonth.kept', 'openItems']);
  });
});

it('No GraphQL document of the apps, the manual or the examples uses what is deprecated', () => {
  const documents = files.flatMap((path) => documentsIn(path).map((text) => ({ path, text })));
  expect(documents.length).toBeGreaterThan(400);
  expect(documents.flatMap(({ path, text }) => located(path, deprecatedInDocument(text)))).toEqual([
    // Released downloads have a column with the bases of a period's savings, and a file for each basis.
    'apps/console/src/pages/results/downloads.tsx: The field PeriodResults.savings',
  ]);
});

it('No form, command or script sends a deprecated mutation or input field', () => {
  const clients = sources.filter((path) => !path.startsWith('apps/api/'));
  // The demo keeps its inputs in another folder than its calls.
  const folders = groupBy(clients, (path) => (path.startsWith('apps/demo/') ? 'apps/demo' : dirname(path)));
  const uses = Object.entries(folders).flatMap(([folder, paths]) =>
    located(folder, deprecatedInCalls(paths.map((path) => read(path)).join('\n'))),
  );
  expect(uses).toEqual([]);
});

it('The manual names what is deprecated only in the notes on upgrades and in generated lists', () => {
  const pages = files.filter(
    (path) => path.endsWith('.md') && !/upgrading|reference\/(api|events|permissions)/.test(path),
  );
  expect(pages.flatMap((path) => located(path, deprecatedInProse(read(path))))).toEqual([]);
});

it('No description of a current part refers to a deprecated one', () => {
  const uses = current.flatMap(({ coordinate, description }) =>
    located(coordinate, deprecatedInProse(description ?? '')),
  );
  expect(uses).toEqual([]);
});

it('The schema marks every part in the list of deprecations', () => {
  const marked = deprecated.map(({ coordinate }) => coordinate);
  expect(difference(Object.keys(deprecations), marked)).toEqual([]);
});

it('Every deprecated part names its successor by a coordinate, and names only current parts', () => {
  expect(deprecated.length).toBeGreaterThan(50);
  const wrong = deprecated.filter(({ deprecationReason }) => {
    const names = namesIn(deprecationReason!);
    return !names[0]?.includes('.') || !names.every((name) => currentNames.has(name));
  });
  expect(wrong.map(({ coordinate }) => coordinate)).toEqual([]);
});

it('Each role that may use a deprecated operation may also use one that its reason names', () => {
  const rows = read('docs/reference/permissions.md')
    .split('\n')
    .filter((line) => line.includes('| ✓'))
    .map((line) => line.split('|'));
  const rootType = /^(Query|Mutation)\./;
  const findRow = (name: string) => rows.find(([, title]) => title!.includes(`\`${name.replace(rootType, '')}\``));
  const operations = deprecated.filter(({ coordinate }) => findRow(coordinate));
  expect(operations.length).toBeGreaterThan(5);

  const withStrandedRole = operations.filter(({ coordinate, deprecationReason }) => {
    const successors = compact(namesIn(deprecationReason!).map(findRow));
    const hasSuccessor = (column: number) => successors.some((row) => row[column]!.includes('✓'));
    return findRow(coordinate)!.some((cell, column) => cell.includes('✓') && !hasSuccessor(column));
  });
  // Its successor is no operation, but a field that every delegate may read.
  expect(withStrandedRole.map(({ coordinate }) => coordinate)).toEqual(['Query.myObligations']);
});
