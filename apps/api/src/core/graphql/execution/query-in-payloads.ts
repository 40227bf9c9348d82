import { orThrow } from '@jointly/kernel';
import { getNamedType, GraphQLNonNull, isObjectType, type GraphQLField, type GraphQLSchema } from 'graphql';

/** Adds all queries to every payload, so that one request can write and then read a whole page. */
export function queryInPayloads(schema: GraphQLSchema): GraphQLSchema {
  const mutations = Object.values(schema.getMutationType()?.getFields() ?? {});
  const query: GraphQLField<unknown, unknown> = {
    name: 'query',
    description: 'All queries. Their answers include what this mutation wrote, so that a page can show its new state.',
    type: new GraphQLNonNull(orThrow(schema.getQueryType(), 'the type Query')),
    args: [],
    resolve: () => ({}),
    deprecationReason: undefined,
    extensions: {},
    astNode: undefined,
  };
  const payloads = mutations.map(({ type }) => getNamedType(type)).filter(isObjectType);
  for (const payload of payloads) payload.getFields()['query'] = query;
  return schema;
}
