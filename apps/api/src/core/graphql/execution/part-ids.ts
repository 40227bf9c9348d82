// Gives ids to the parts of things, such as the terms of a purchase. A client's cache needs them to merge answers.
import { omit, once, sortBy } from 'es-toolkit';
import {
  getNamedType,
  getNullableType,
  GraphQLID,
  GraphQLNonNull,
  isListType,
  isObjectType,
  type GraphQLObjectType,
  type GraphQLSchema,
} from 'graphql';
import { groupBy, ifSet, partId } from '@jointly/kernel';
import type { RequestContext } from '../context';
import type { Link } from '../types/links';
import { changeResult, type Field, type Values } from './change-result';
import { objectTypesOf } from './object-types';
import { asksForId } from './selections';

export const cacheIdText = 'For caches: it is the same in each answer about this thing. `node` does not find it.';

/** Where a part has the function that makes its id. */
const makeId = Symbol('makeId');

/** The fields that tell the entries of a list apart. Entries that have none of them are values, and get no id. */
const keysInList =
  'account allocationId article body booking buyer enterprise group office person plot role saidAt supplier version writtenAt year'.split(
    ' ',
  );

/** A later notice takes the place of an earlier one, but is another thing. */
const keysAlone = ['reportedAt'];

const isList = ({ type }: Field): boolean => isListType(getNullableType(type));

/** The properties of a part's document that go into its id. Only shown ones do, so that an id reveals nothing. */
const keysOf = (part: GraphQLObjectType, field: Field): string[] =>
  Object.values(part.getFields())
    .filter(({ name }) => (isList(field) ? keysInList : keysAlone).includes(name))
    .map(({ name, extensions }) => (extensions['link'] as Link | undefined)?.from ?? name);

/** A type is a part if it has no id of its own, and only things with an id, or the viewer at the root, have it. */
export function partIds(schema: GraphQLSchema): GraphQLSchema {
  const uses = objectTypesOf(schema).flatMap((owner) =>
    Object.values<Field>(owner.getFields()).map((field) => ({ owner, field, ownerId: owner.getFields()['id'] })),
  );
  for (const [name, all] of groupBy(uses, ({ field }) => getNamedType(field.type).name)) {
    const part = schema.getType(name);
    if (!isObjectType(part) || part.getFields()['id'] || name.endsWith('Connection')) continue;
    const hasPlace = ({ owner, field, ownerId }: (typeof uses)[number]) =>
      (ownerId ?? owner.name === 'Query') && (!isList(field) || keysOf(part, field).length > 0);
    if (!all.every(hasPlace)) continue;
    for (const { field, ownerId } of all) placeParts(field, keysOf(part, field), ownerId);
    part.getFields()['id'] = idField;
  }
  return schema;
}

const idField = {
  name: 'id',
  description: cacheIdText,
  type: new GraphQLNonNull(GraphQLID),
  args: [],
  extensions: {},
  resolve: (part: Values) => (part[makeId] as () => string)(),
} as unknown as Field;

/** A getter computes a costly field only if it is asked for. Spreading would call it. */
const copyWithGetters = (part: Values): Values => Object.defineProperties({}, Object.getOwnPropertyDescriptors(part));

/** The id of a part follows from its owner, the field with its arguments, and its keys. Few requests ask for it. */
function placeParts(field: Field, keys: readonly string[], ownerId: Field | undefined): void {
  const idOf = (owner: Values, context: RequestContext) =>
    ownerId
      ? (ownerId.resolve?.(owner, {}, context, undefined as never) ?? owner['id'])
      : [context.holder.subject, context.association];
  const isMany = isList(field);
  const addIds = (result: Values & readonly Values[], args: Values, owner: Values, context: RequestContext) => {
    const parts = isMany ? result : [result];
    const listKeys = once(() => parts.map((part) => JSON.stringify(keys.map((key) => part[key]))));
    const placed = parts.map((part, index) =>
      Object.assign(isMany ? { ...part } : copyWithGetters(part), {
        [makeId]() {
          const key = listKeys()[index]!;
          const asked = sortBy(Object.entries(ifSet(omit(args, ['first', 'skip']))), [0]);
          // Entries with equal keys, such as those of members that the viewer may not know, are told apart by their place.
          const place = listKeys().indexOf(key) < index && index;
          return partId('part', String(idOf(owner, context)), JSON.stringify([field.name, asked, key, place]));
        },
      }),
    );
    return isMany ? placed : placed[0];
  };
  changeResult(field, addIds, asksForId);
}
