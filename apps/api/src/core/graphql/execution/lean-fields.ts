import type { GraphQLField, GraphQLSchema } from 'graphql';
import { listObjectTypes } from './object-types';

/**
 * Removes the resolvers that Nest adds to plain fields. Such a resolver only reads a property, which GraphQL also does
 * without a resolver. A compiled query is several times faster without it.
 */
export function leanFields(schema: GraphQLSchema): GraphQLSchema {
  for (const type of listObjectTypes(schema)) {
    if (type.name.startsWith('__')) continue;
    for (const field of Object.values(type.getFields())) if (readsItsOwnName(field)) delete field.resolve;
  }
  return schema;
}

/** Whether the field's resolver only reads the property of the same name. It is tried on a proxy to find out. */
function readsItsOwnName({ name, resolve }: GraphQLField<unknown, unknown>): boolean {
  // Nest gives this name to the resolvers that only read a property, on every type.
  if (resolve?.name !== 'rootFieldResolver') return false;
  const readProperties: PropertyKey[] = [];
  const spy = new Proxy({}, { get: (_, property) => void readProperties.push(property) });
  const noArgs = {};
  const noContext = undefined;
  const noInfo = undefined as never;
  void resolve(spy, noArgs, noContext, noInfo);
  return readProperties.every((property) => property === name);
}
