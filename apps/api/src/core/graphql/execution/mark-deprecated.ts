import { attempt } from 'es-toolkit';
import { isInterfaceType, resolveSchemaCoordinate, type GraphQLSchema } from 'graphql';
import { deprecations } from '../deprecations';

interface Deprecatable {
  deprecationReason: string | null | undefined;
}

/** Gives each part in `deprecations` its reason. The small schemas of specs lack these parts. */
export function markDeprecated(schema: GraphQLSchema): GraphQLSchema {
  for (const [coordinate, reason] of Object.entries(deprecations))
    for (const part of findParts(schema, coordinate)) part.deprecationReason = reason;
  return schema;
}

/** The field of an interface also stands for that field in each type that implements it. */
function findParts(schema: GraphQLSchema, coordinate: string): Deprecatable[] {
  const [, found] = attempt(() => resolveSchemaCoordinate(schema, coordinate));
  if (found?.kind === 'FieldArgument') return [found.fieldArgument];
  if (found?.kind === 'InputField') return [found.inputField];
  if (found?.kind === 'EnumValue') return [found.enumValue];
  if (found?.kind !== 'Field') return [];
  const { type, field } = found;
  const implementations = isInterfaceType(type) ? schema.getPossibleTypes(type) : [];
  return [field, ...implementations.flatMap(({ name }) => findParts(schema, `${name}.${field.name}`))];
}
