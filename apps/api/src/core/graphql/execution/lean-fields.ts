import type { GraphQLField, GraphQLSchema } from 'graphql';
import { listObjectTypes } from './object-types';

/**
 * Removes the resolvers that code-first adds to plain fields. They do the same as the executor without a resolver, but
 * a compiled query reads a property without a resolver several times faster.
 */
export function leanFields(schema: GraphQLSchema): GraphQLSchema {
  for (const type of listObjectTypes(schema)) {
    if (type.name.startsWith('__')) continue;
    for (const field of Object.values(type.getFields())) if (readsItsOwnName(field)) delete field.resolve;
  }
  return schema;
}

/** A field whose name differs from its property keeps its resolver. A proxy shows which property is read. */
function readsItsOwnName({ name, resolve }: GraphQLField<unknown, unknown>): boolean {
  // Nest gives this name to the resolvers that only read a property, on every type.
  if (resolve?.name !== 'rootFieldResolver') return false;
  const readProperties: PropertyKey[] = [];
  const spy = new Proxy({}, { get: (_, property) => void readProperties.push(property) });
  void resolve(spy, {}, undefined, undefined as never);
  return readProperties.every((property) => property === name);
}
