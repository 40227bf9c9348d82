import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { attempt } from 'es-toolkit';
import { buildSchema, isObjectType, NoDeprecatedCustomRule, parse, validate } from 'graphql';

const root = resolve(__dirname, '../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const schema = buildSchema(read('schema.graphql'));
const files = execFileSync('find', ['README.md', 'docs', '-type', 'f'], { cwd: root, encoding: 'utf8' })
  .split('\n')
  .filter((path) => /\.(md|graphql|tsx?|mjs)$/.test(path) && !/node_modules|\.d\.ts$|schema\.graphql$/.test(path));

/** The GraphQL in a file: all of it, its code blocks, or its templates. */
function documentsIn(path: string): string[] {
  if (path.endsWith('.graphql')) return [read(path)];
  const pattern = path.endsWith('.md') ? /```graphql\n(.*?)```/gs : /`([^`]*)`/g;
  return [...read(path).matchAll(pattern)].map(([, text]) => text!);
}

function deprecatedIn(text: string): string[] {
  const [, document] = attempt(() => parse(text));
  return document ? validate(schema, document, [NoDeprecatedCustomRule]).map(({ message }) => message) : [];
}

const deprecated = Object.values(schema.getTypeMap())
  .filter(isObjectType)
  .flatMap((type) => Object.values(type.getFields()))
  .flatMap((field) => [field, ...field.args])
  .filter(({ deprecationReason }) => deprecationReason);

it('No query in the manual or in its examples uses what is deprecated', () => {
  expect(deprecatedIn('{ myObligations { id } enterprises(first: 1, byName: true) { totalCount } }')).toHaveLength(2);
  expect(files.flatMap(documentsIn).length).toBeGreaterThan(50);
  const uses = files.flatMap((path) =>
    documentsIn(path)
      .flatMap(deprecatedIn)
      .map((message) => `${path}: ${message}`),
  );
  expect(uses).toEqual([]);
});

it('The manual names what is deprecated only in the notes on updates and in generated lists', () => {
  const named = new RegExp(`\`(${deprecated.map(({ name }) => name).join('|')})[\`(]`, 'g');
  const pages = files.filter(
    (path) => path.endsWith('.md') && !/upgrading\.md|operations\.md|permissions\.md|reference\/api/.test(path),
  );
  expect(pages.flatMap((path) => [...read(path).matchAll(named)].map(([, name]) => `${path}: ${name}`))).toEqual([]);
});

it('Every deprecated part of the API names its replacement', () => {
  expect(deprecated.length).toBeGreaterThan(5);
  expect(deprecated.filter(({ deprecationReason }) => !/`\w/.test(deprecationReason!))).toEqual([]);
});
