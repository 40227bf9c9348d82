import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSchema, NoDeprecatedCustomRule, parse, specifiedRules, validate } from 'graphql';
import { documents } from './graphql';
import { hasForm } from './mutations';
import '../pages';

const schema = buildSchema(readFileSync(join(__dirname, '../../../../schema.graphql'), 'utf8'));

it('Every GraphQL document of the console is valid against the schema, and uses nothing that is deprecated', () => {
  expect(documents.length).toBeGreaterThan(10);
  const operations = documents.filter((document) => !/^\s*fragment/.test(document));
  const rules = [...specifiedRules, NoDeprecatedCustomRule];
  expect(
    operations.flatMap((document) => validate(schema, parse(document), rules).map(({ message }) => message)),
  ).toEqual([]);
});

it('No form sends a deprecated mutation', () => {
  const deprecated = Object.values(schema.getMutationType()!.getFields()).filter((field) => field.deprecationReason);
  expect(deprecated.map(({ name }) => name).filter(hasForm)).toEqual([]);
});
