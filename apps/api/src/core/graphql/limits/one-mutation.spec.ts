import { buildSchema, parse, validate } from 'graphql';
import { oneMutation } from './one-mutation';

const schema = buildSchema(`
  type Thing { name: String }
  type Query { thing: Thing }
  type Mutation { make: Thing  drop: Thing }`);

const complaints = (query: string): string[] =>
  validate(schema, parse(query), [oneMutation]).map(({ message }) => message);

describe('The limit of one mutation for each request', () => {
  it.each([
    ['by an alias', 'mutation { make { name } again: make { name } }'],
    ['in a fragment', 'mutation { make { name } ...more } fragment more on Mutation { make { name } }'],
  ])('refuses a second mutation %s', (_where, query) => {
    expect(complaints(query)).toEqual([
      'A request can have only one mutation. Send make in a request of its own, after make.',
    ]);
  });

  it('accepts a document with one mutation, or with many queries', () => {
    expect(complaints('mutation { __typename make { name } }')).toEqual([]);
    expect(complaints('{ thing { name } other: thing { name } }')).toEqual([]);
  });
});
