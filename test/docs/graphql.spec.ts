import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { buildSchema, parse, validate, type GraphQLSchema } from 'graphql';
import { readJobs } from '../../apps/api/src/core/http/jobs';

const root = resolve(__dirname, '../..');
const schema = buildSchema(readFileSync(join(root, 'schema.graphql'), 'utf8'));
const pages = [
  join(root, 'README.md'),
  ...readdirSync(join(root, 'docs'), { encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => join(root, 'docs', name)),
];

const documents: [page: string, at: number, document: string][] = pages.flatMap((page) =>
  [...readFileSync(page, 'utf8').matchAll(/```graphql\n(.*?)```/gs)].map(
    ([, document], at): [string, number, string] => [relative(root, page), at + 1, document!],
  ),
);
for (const { file, text } of readJobs()) documents.push([file, 1, text]);

const mistakes = (against: GraphQLSchema, document: string): string[] =>
  validate(against, parse(document)).map(({ message }) => message);

describe('GraphQL in the documentation', () => {
  it.each(documents)('%s, number %i, is valid against the schema', (_page, _at, document) => {
    expect(mistakes(schema, document)).toEqual([]);
  });

  it('has no fragment in a job, since GraphiQL would also send it with operations that do not use it', () => {
    expect(readJobs().filter(({ text }) => /^fragment/m.test(text))).toEqual([]);
  });

  it('shows the typed client’s own configuration, and its packages are as new as ours', () => {
    const read = (path: string): string => readFileSync(join(root, path), 'utf8');
    expect(read('docs/graphql.md')).toContain(read('docs/examples/typed-client/codegen.ts'));
    const { dependencies, devDependencies } = JSON.parse(read('package.json'));
    const client = JSON.parse(read('docs/examples/typed-client/package.json'));
    // The server can't use the latest `graphql`, and has the latest TypeScript under another name.
    const { graphql: _latest, typescript, ...others } = client.devDependencies;
    const asInstalled = { ...others, 'typescript-native': `npm:typescript@${typescript}` };
    expect({ ...dependencies, ...devDependencies }).toMatchObject(asInstalled);
  });

  it('is checked in more than 20 documents, and the check fails for an unknown field', () => {
    expect(mistakes(schema, '{ nothing }')).toHaveLength(1);
    expect(documents.length).toBeGreaterThan(20);
  });
});
