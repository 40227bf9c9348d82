import { attempt } from 'es-toolkit';
import { isInterfaceType, resolveSchemaCoordinate, type GraphQLSchema } from 'graphql';
import { deprecations } from '../deprecations';

interface Part {
  description?: string | null | undefined;
  deprecationReason?: string | null | undefined;
}

const label = ' Deprecated: ';

/** The reason that `markDeprecated` gave a part, whether in `@deprecated` or in its description. */
export const findDeprecationReason = ({ deprecationReason, description }: Part): string | undefined =>
  deprecationReason ?? description?.split(label)[1];

/** Gives each part in `deprecations` its reason. The small schemas of specs lack these parts. */
export function markDeprecated(schema: GraphQLSchema): GraphQLSchema {
  for (const [coordinate, reason] of Object.entries(deprecations)) markPart(schema, coordinate, reason);
  return schema;
}

/** The field of an interface also stands for that field in each type that implements it. */
function markPart(schema: GraphQLSchema, coordinate: string, reason: string): void {
  const [, found] = attempt(() => resolveSchemaCoordinate(schema, coordinate));
  if (found?.kind === 'FieldArgument') addToDescription(found.fieldArgument, reason);
  if (found?.kind === 'InputField') addToDescription(found.inputField, reason);
  if (found?.kind === 'EnumValue') found.enumValue.deprecationReason = reason;
  if (found?.kind !== 'Field') return;
  const { type, field } = found;
  field.deprecationReason = reason;
  const implementations = isInterfaceType(type) ? schema.getPossibleTypes(type) : [];
  for (const { name } of implementations) markPart(schema, `${name}.${field.name}`, reason);
}

/** Default introspection hides an input with `@deprecated`. Code generators would then refuse released documents. */
function addToDescription(input: Part, reason: string): void {
  if (!findDeprecationReason(input)) input.description = `${input.description ?? ''}${label}${reason}`;
}
