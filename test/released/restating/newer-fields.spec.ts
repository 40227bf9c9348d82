import { readFileSync } from 'node:fs';
import { difference, uniq } from 'es-toolkit';
import { buildSchema, getNamedType, isInputObjectType, type GraphQLSchema, type GraphQLType } from 'graphql';
import { listKeptPatterns } from '../../../apps/api/src/core/commands/kept-fields';
import { releasedSchema, releases } from '../release';
import { addingMutations, listOtherFields, namingFields, patchingMutations } from './other-fields';

const mutationsOf = (schema: GraphQLSchema) => schema.getMutationType()!.getFields();

function listNewerFields(releasedType: GraphQLType, presentType: GraphQLType): string[] {
  const released = getNamedType(releasedType);
  const present = getNamedType(presentType);
  if (!isInputObjectType(released) || !isInputObjectType(present)) return [];
  return Object.values(present.getFields()).flatMap(({ name, type }) => {
    const releasedField = released.getFields()[name];
    return releasedField ? listNewerFields(releasedField.type, type).map((path) => `${name}.${path}`) : name;
  });
}

// If this fails, add the field to libs/domain/src/catalogue/restating, or say in other-fields.ts why nothing is lost.
it('Each input field that a release lacked keeps its value, or has none to lose', () => {
  const present = mutationsOf(buildSchema(readFileSync('schema.graphql', 'utf8')));
  const restating = releases
    .flatMap((release) => Object.values(mutationsOf(releasedSchema(release))))
    .filter(({ name }) => !addingMutations.includes(name) && !patchingMutations.includes(name))
    .map(({ name, args }) => ({ name, newer: listNewerFields(args[0]!.type, present[name]!.args[0]!.type) }));
  expect(restating.flatMap(({ newer }) => newer)).toContain('targets.isLowerBetter');

  const unhandled = restating.flatMap(({ name, newer }) => {
    const kept = listKeptPatterns(name).map((pattern) => pattern.replace('.*', ''));
    return difference(newer, [...kept, ...namingFields, ...listOtherFields(name)]).map((path) => `${name}: ${path}`);
  });
  expect(uniq(unhandled)).toEqual([]);
});
