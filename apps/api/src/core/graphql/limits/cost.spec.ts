import { buildSchema, parse, validate, type GraphQLObjectType } from 'graphql';
import { costOfDocument, costRule } from './cost';

const schema = buildSchema(`
  type Thing { name: String things(first: Int): [Thing] }
  type Query { things(first: Int): [Thing] }`);

const refused = (query: string, limit: number): boolean => validate(schema, parse(query), [costRule(limit)]).length > 0;

describe('The cost limit of a GraphQL document', () => {
  it.each([
    ['{ things { name } }', 2],
    ['{ things(first: 10) { name } }', 11],
    ['{ things(first: 10) { name things(first: 5) { name } } }', 71],
    ['query ($n: Int) { things(first: $n) { name } }', 101],
    ['{ things(first: 2) { ...parts } } fragment parts on Thing { name ... on Thing { things { name } } }', 7],
    ['{ a: things { name } b: things { name } }', 4],
  ])('counts %s as %i fields', (query, cost) => {
    expect([refused(query, cost - 1), refused(query, cost)]).toEqual([true, false]);
  });

  it('refuses a document with 60 layers of nested fragments without hanging', () => {
    const layers = Array.from({ length: 60 }, (_, n) => `fragment f${n} on Thing { ...f${n + 1} ...f${n + 1} }`);
    expect(refused(`{ things { ...f0 } } ${layers.join(' ')} fragment f60 on Thing { name }`, 10_000)).toBe(true);
  });

  it('does not loop on fragments that refer to each other', () => {
    expect(refused('{ things { ...a } } fragment a on Thing { things { ...a } }', 10)).toBe(false);
  });

  it('counts a field’s declared cost once for each item of the list around it', () => {
    const document = parse('{ things(first: 10) { ...a } } fragment a on Thing { ... { things { name } } }');
    schema.getQueryType()!.getFields()['things']!.extensions = { cost: 100 };
    (schema.getType('Thing') as GraphQLObjectType).getFields()['things']!.extensions = { cost: 30 };
    validate(schema, document, [costRule(1)]);
    expect(costOfDocument(document)).toBe(100 + 10 * (30 + 1));
  });
});
