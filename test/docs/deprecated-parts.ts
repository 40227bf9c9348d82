// The parts of the API that can be deprecated, and the ways to find their uses.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { attempt, partition, uniq } from 'es-toolkit';
import {
  buildSchema,
  getNamedType,
  isEnumType,
  isInputObjectType,
  isIntrospectionType,
  NoDeprecatedCustomRule,
  parse,
  validate,
  type GraphQLNamedType,
  type GraphQLType,
} from 'graphql';
import { findDeprecationReason } from '../../apps/api/src/core/graphql/execution/mark-deprecated';

/** A field, an argument, an input field or an enum value. */
interface Part {
  readonly name: string;
  readonly description: string | null | undefined;
  deprecationReason: string | null | undefined;
  readonly args?: readonly Part[];
}

const schema = buildSchema(readFileSync(resolve(__dirname, '../../schema.graphql'), 'utf8'));

function membersOf(type: GraphQLNamedType): readonly Part[] {
  if (isEnumType(type)) return type.getValues();
  return 'getFields' in type ? Object.values<Part>(type.getFields()) : [];
}

const partsOf = (type: GraphQLNamedType) =>
  membersOf(type).flatMap((member) => {
    const coordinate = `${type.name}.${member.name}`;
    const args = (member.args ?? []).map((arg) => ({ ...arg, coordinate: `${coordinate}(${arg.name}:)` }));
    return [{ ...member, coordinate }, ...args];
  });

const types = Object.values(schema.getTypeMap()).filter((type) => !isIntrospectionType(type));

// Arguments and input fields have their reason in the description, where GraphQL's own rule would not find it.
for (const member of types.flatMap(membersOf))
  for (const part of [member, ...(member.args ?? [])]) part.deprecationReason = findDeprecationReason(part);

export const [deprecated, current] = partition(types.flatMap(partsOf), (part) => Boolean(part.deprecationReason));

export const currentNames = new Set(current.flatMap(({ name, coordinate }) => [name, coordinate]));
const deprecatedNames = new Set(deprecated.flatMap(({ name, coordinate }) => [name, coordinate]));

/** The names and coordinates with which the code spans of a text begin. */
export const namesIn = (prose: string): string[] =>
  [...prose.matchAll(/`(\w+\.\w+\(\w+:\)|[\w.]+)[`(]/g)].map(([, name]) => name!);

/** A name without its type counts only if no current part has that name too. */
export const deprecatedInProse = (prose: string): string[] =>
  namesIn(prose).filter((name) => deprecatedNames.has(name) && !currentNames.has(name));

/** A text that is no GraphQL has no uses. */
export function deprecatedInDocument(text: string): string[] {
  const [, document] = attempt(() => parse(text));
  const errors = document ? validate(schema, document, [NoDeprecatedCustomRule]) : [];
  return errors.map(({ message }) => message.replace(/ is deprecated.*/, ''));
}

function inputPartsOf(type: GraphQLType): readonly Part[] {
  const namedType = getNamedType(type);
  if (!isInputObjectType(namedType)) return membersOf(namedType);
  return Object.values(namedType.getFields()).flatMap((field) => [field, ...inputPartsOf(field.type)]);
}

/**
 * Forms and scripts name a mutation in a string, and put its input together elsewhere. So code that names a mutation
 * must not have the name of one of its deprecated inputs, either as a key or at the end of a string.
 */
export function deprecatedInCalls(code: string): string[] {
  const strings = new Set(code.match(/(?<=['"])\w+(?=['"])/g));
  const names = Object.values(schema.getMutationType()!.getFields())
    .filter(({ name }) => strings.has(name))
    .flatMap((mutation) => [mutation, ...mutation.args.flatMap(({ type }) => inputPartsOf(type))])
    .filter(({ deprecationReason }) => deprecationReason)
    .map(({ name }) => name);
  return uniq(names).filter((name) => new RegExp(`\\b${name}(['"\`:,]| })`).test(code));
}
