// Code generators read the schema with the default query, which leaves out deprecated arguments and input fields.
import {
  buildClientSchema,
  findBreakingChanges,
  getIntrospectionQuery,
  parse,
  validate,
  type GraphQLSchema,
} from 'graphql';
import { SpawnedServer } from '../support/harness/spawned-server';
import { found } from '../support/scenes/village';
import { isCorrected, questionsOf, releasedSchema, releases } from './release';

let server: SpawnedServer;
let schema: GraphQLSchema;

beforeAll(async () => {
  server = await SpawnedServer.here();
  const { by } = await found(server, 'village', 0, ['coordinator', 'treasurer']);
  schema = buildClientSchema(await by.coordinator.ask(getIntrospectionQuery()));
});
afterAll(() => server.discard());

describe.each(releases)('For a program of release %s, a server’s default introspection', (release) => {
  it('has every field, argument and input field', () => {
    const changes = findBreakingChanges(releasedSchema(release), schema);
    expect(changes.filter(({ type, description }) => !isCorrected(release, `schema ${type}`, description))).toEqual([]);
  });

  it('accepts every recorded document', () => {
    const documents = new Set(questionsOf(release).flatMap(({ query }) => query ?? []));
    expect(documents.size).toBeGreaterThan(0);
    const errors = [...documents].flatMap((document) => validate(schema, parse(document)));
    expect(errors.map(({ message }) => message)).toEqual([]);
  });
});

it('The description of a superseded argument names its successor', () => {
  const { args } = schema.getQueryType()!.getFields()['results']!;
  expect(args.find(({ name }) => name === 'start')?.description).toContain('Use `Query.results(periodStartsAt:)`.');
});
