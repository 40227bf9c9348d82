import { readFileSync } from 'node:fs';
import { buildSchema, findBreakingChanges, type GraphQLSchema } from 'graphql';
import { isCorrected, releasedSchema, releases, type Release } from './release';

const schema = buildSchema(readFileSync('schema.graphql', 'utf8'));

/** Where the API does not keep what another schema promised. */
const broken = (release: Release, promised: GraphQLSchema): string[] =>
  findBreakingChanges(promised, schema)
    .filter(({ type, description }) => !isCorrected(release, `schema ${type}`, description))
    .map(({ description }) => description);

describe.each(releases)('The API of release %s', (release) => {
  it('is still served without a breaking change, except for what it marked @deprecated', () => {
    expect(broken(release, releasedSchema(release))).toEqual([]);
  });

  it('is checked in a way that reports a removed field', () => {
    expect(broken(release, buildSchema('type Query { gone: Int }'))).toEqual(['Query.gone was removed.']);
  });
});
