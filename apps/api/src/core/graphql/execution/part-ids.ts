// Gives ids to nested objects that have none, such as the terms of a purchase. A client's cache needs the ids to merge
// answers. Such an object is called a "part" here, and the object that contains it is its "owner". A part's id is
// derived from the owner's id, the field with its arguments, and the values of the part's key fields.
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
import { groupBy, ifSet, orThrow, partId } from '@jointly/kernel';
import type { RequestContext } from '../context';
import type { Link } from '../types/links';
import { changeResult, type Field, type Values } from './change-result';
import { listObjectTypes } from './object-types';
import { asksForId } from './selections';

export const cacheIdText = 'For caches: it is the same in each answer about this thing. `node` does not find it.';

/** The property in which a part carries the function that makes its id. So the id is made only if it is read. */
const makeId = Symbol('makeId');

/** The fields that tell the entries of a list apart. Entries that have none of them are values, and get no id. */
const keysInList = [
  'account',
  'allocationId',
  'article',
  'body',
  'booking',
  'buyer',
  'enterprise',
  'group',
  'office',
  'person',
  'plot',
  'role',
  'saidAt',
  'suggestion',
  'supplier',
  'version',
  'writtenAt',
  'year',
];

/**
 * The key fields of a part that is not in a list. A later payment notice replaces an earlier one, but needs a new id.
 */
const keysOutsideList = ['reportedAt'];

const isList = ({ type }: Field): boolean => isListType(getNullableType(type));

/** Lists the properties that go into a part's id. Only fields of the API count, so that an id reveals nothing more. */
function listKeyProperties(part: GraphQLObjectType, field: Field): string[] {
  const keyNames = isList(field) ? keysInList : keysOutsideList;
  return Object.values(part.getFields())
    .filter(({ name }) => keyNames.includes(name))
    .map(({ name, extensions }) => (extensions['link'] as Link | undefined)?.from ?? name);
}

/** A field that returns some type, and the type that has this field. */
interface Usage {
  readonly owner: GraphQLObjectType;
  readonly field: Field;
  readonly ownerIdField: Field | undefined;
}

function listUsages(owner: GraphQLObjectType): Usage[] {
  const ownerIdField = owner.getFields()['id'];
  return Object.values<Field>(owner.getFields()).map((field) => ({ owner, field, ownerIdField }));
}

/** An id can be derived if the owner has an id or is the root, and if the entries of a list have keys. */
function canDeriveId(part: GraphQLObjectType, { owner, field, ownerIdField }: Usage): boolean {
  if (!ownerIdField && owner.name !== 'Query') return false;
  return !isList(field) || listKeyProperties(part, field).length > 0;
}

/** Adds the field `id` to each type that has none, if an id can be derived wherever the type is used. */
export function partIds(schema: GraphQLSchema): GraphQLSchema {
  const allUsages = listObjectTypes(schema).flatMap(listUsages);
  const usagesByType = groupBy(allUsages, ({ field }) => getNamedType(field.type).name);
  for (const [name, usages] of usagesByType) {
    const part = schema.getType(name);
    if (!isObjectType(part) || part.getFields()['id'] || name.endsWith('Connection')) continue;
    if (!usages.every((usage) => canDeriveId(part, usage))) continue;
    for (const { field, ownerIdField } of usages) attachIds(field, listKeyProperties(part, field), ownerIdField);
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

/** Copies a part without calling its getters, which compute costly fields. A spread would call them. */
const copyWithGetters = (part: Values): Values => Object.defineProperties({}, Object.getOwnPropertyDescriptors(part));

/** Returns the owner's id. `Query` has no id, so the sender's login and association are used for its fields. */
function readOwnerId(owner: Values, ownerIdField: Field | undefined, context: RequestContext): string {
  if (!ownerIdField) return String([context.holder.subject, context.association]);
  const noArgs = {};
  const noInfo = undefined as never;
  const computedId = ownerIdField.resolve?.(owner, noArgs, context, noInfo);
  return String(computedId ?? owner['id']);
}

/**
 * The arguments that are set, sorted by name. Those for paging are left out, so that an id is the same on every page.
 */
function listIdentifyingArgs(args: Values) {
  const setArgs = ifSet(omit(args, ['first', 'skip']));
  return sortBy(Object.entries(setArgs), [([name]) => name]);
}

/**
 * Wraps the field, so that the parts that it returns can make their ids. An id follows from the owner, the field with
 * its arguments, and the part's keys. Nothing is done unless the request asks for the id, which few do.
 */
function attachIds(field: Field, keyProperties: readonly string[], ownerIdField: Field | undefined): void {
  const isMany = isList(field);
  const serializeKey = (part: Values): string => JSON.stringify(keyProperties.map((property) => part[property]));

  const addIds = (result: Values & readonly Values[], args: Values, owner: Values, context: RequestContext) => {
    const parts = isMany ? result : [result];
    const getKeys = once(() => parts.map(serializeKey));
    const makeIdAt = (index: number): string => {
      const key = orThrow(getKeys()[index], 'the key of a part');
      // Entries with equal keys, such as those of members that the viewer may not know, are told apart by their index.
      const isDuplicate = getKeys().indexOf(key) < index;
      const tieBreaker = isDuplicate ? index : false;
      const identity = JSON.stringify([field.name, listIdentifyingArgs(args), key, tieBreaker]);
      return partId('part', readOwnerId(owner, ownerIdField, context), identity);
    };
    const partsWithIds = parts.map((part, index) => {
      const copy = isMany ? { ...part } : copyWithGetters(part);
      return Object.assign(copy, { [makeId]: () => makeIdAt(index) });
    });
    return isMany ? partsWithIds : partsWithIds[0];
  };
  changeResult(field, addIds, asksForId);
}
