import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSchema, parse, validate } from 'graphql';
import { documents } from './graphql';
import '../pages';

const schema = buildSchema(readFileSync(join(__dirname, '../../../../schema.graphql'), 'utf8'));

it('Every GraphQL document of the console is valid against the schema', () => {
  expect(documents.length).toBeGreaterThan(10);
  const operations = documents.filter((document) => !/^\s*fragment/.test(document));
  expect(operations.flatMap((document) => validate(schema, parse(document)).map(({ message }) => message))).toEqual([]);
});
