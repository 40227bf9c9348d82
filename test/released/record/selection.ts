// Selects the figures of a type from a release's own schema, so that the fields which a release adds are recorded too.
import {
  getNamedType,
  isLeafType,
  isObjectType,
  isRequiredArgument,
  type GraphQLField,
  type GraphQLNamedType,
  type GraphQLObjectType,
} from 'graphql';

type Field = GraphQLField<unknown, unknown>;

/** Other texts are sentences for people, cursors or addresses, which may change. */
const promisedTexts = ['name', 'title', 'number', 'reference', 'code', 'unit', 'text', 'sha256', 'payTo', 'partyName'];

/** These grow with new features, or say how far a server has come. */
const changingFields = /^(viewer|dueSteps$|history$|findings$|query$|pageInfo$|edges$|sequence$|consistencyToken$)/;

const isAsked = ({ name, args, deprecationReason }: Field): boolean =>
  !deprecationReason && !changingFields.test(name) && !args.some(isRequiredArgument);

/** Such an object has a question of its own. */
const isNode = (type: GraphQLObjectType): boolean => type.getInterfaces().some(({ name }) => name === 'Node');

function selectField(field: Field, depth: number): string[] {
  const type = getNamedType(field.type);
  if (isLeafType(type)) return type.name !== 'String' || promisedTexts.includes(field.name) ? [field.name] : [];
  if (type.name === 'Money') return [`${field.name} { amount }`];
  if (!isObjectType(type) || depth === 0) return [];
  const isConnection = type.name.endsWith('Connection');
  const inside = isNode(type) ? 'id' : selectFigures(type, isConnection ? depth : depth - 1).join(' ');
  // A nested list is kept short, since the cost of a request grows with it.
  const limit = field.args.some(({ name }) => name === 'first') ? '(first: 5)' : '';
  return inside ? [`${field.name}${limit} { ${inside} }`] : [];
}

/**
 * Returns a selection for each field of the type that has figures.
 * @param depth how many levels of nested objects are selected
 */
export function selectFigures(type: GraphQLNamedType, depth: number): string[] {
  if (!isObjectType(type)) throw new Error(`${type.name} has no fields of its own.`);
  const fields = Object.values(type.getFields()).filter(isAsked);
  return fields.flatMap((field) => selectField(field, depth));
}
