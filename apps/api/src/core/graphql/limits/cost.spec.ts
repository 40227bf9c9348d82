import { buildSchema, parse, validate, type GraphQLObjectType } from 'graphql';
import { costOfRequest, costRule } from './cost';

const schema = buildSchema(`
  type Thing { name: String things(first: Int): [Thing] }
  type Query { things(first: Int, last: Int): [Thing] feed(first: Int! = 50): [Thing] }`);

const refused = (query: string, limit: number): boolean => validate(schema, parse(query), [costRule(limit)]).length > 0;

describe('The cost limit of a GraphQL document', () => {
  it.each([
    ['{ things { name } }', 2],
    ['{ things(first: 10) { name } }', 11],
    ['{ things(first: 10) { name things(first: 5) { name } } }', 71],
    ['query ($n: Int) { things(first: $n) { name } }', 2],
    ['{ things(first: 2) { ...parts } } fragment parts on Thing { name ... on Thing { things { name } } }', 7],
    ['{ a: things { name } b: things { name } }', 4],
  ])('counts %s as %i fields', (query, cost) => {
    expect([refused(query, cost - 1), refused(query, cost)]).toEqual([true, false]);
  });

  it.each([
    ['query ($n: Int) { things(first: $n) { name } }', { n: 20 }, 21],
    ['query ($n: Int!) { things(last: $n) { name } }', { n: 5_000 }, 101],
    ['query ($n: Int) { things(first: $n) { name } }', { n: -5 }, 2],
    ['query ($n: Int = 7) { things(first: $n) { name } }', {}, 8],
    ['query ($n: Int) { feed(first: $n) { name } }', {}, 51],
    ['query ($n: Int, $m: Int) { things(first: $n, last: $m) { name } }', { m: 3 }, 4],
    ['query ($n: Int) { ...a } fragment a on Query { things(first: $n) { things(first: $n) { name } } }', { n: 3 }, 13],
    ['query ($n: Int) { things(first: $n) { name } }', { n: 'many' }, 101],
  ])('prices %s with %j as %i', (query, variableValues, cost) => {
    const document = parse(query);
    expect(validate(schema, document, [costRule(1_000)])).toEqual([]);
    expect(costOfRequest({ schema, document, variableValues })).toBe(cost);
  });

  it('prices each request by its own operation and its own variables', () => {
    const document = parse('query A($n: Int) { things(first: $n) { name } } query B { things(first: 90) { name } }');
    validate(schema, document, [costRule(1_000)]);
    const price = (operationName: string, n: number) =>
      costOfRequest({ schema, document, operationName, variableValues: { n } });
    expect([price('A', 1), price('A', 30), price('B', 1), price('A', 1)]).toEqual([2, 31, 91, 2]);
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
    expect(costOfRequest({ schema, document })).toBe(100 + 10 * (30 + 1));
  });
});
