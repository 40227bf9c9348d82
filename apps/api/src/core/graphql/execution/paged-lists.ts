// Lets clients page every plain list that can grow. Connections have their own arguments.
import {
  getNamedType,
  getNullableType,
  GraphQLInt,
  isInterfaceType,
  isLeafType,
  isListType,
  isObjectType,
  type GraphQLArgument,
  type GraphQLSchema,
} from 'graphql';
import { badInput } from '../../http/fault';
import type { ListPage } from '../../lists/paging';
import { changeResult, type Field } from './change-result';

/** Lists in these types can't be asked for again, or are pages already. */
const unpagedParentTypes = /^__|^Subscription$|(Payload|Connection)$/;

/** Lists of these types have a few entries, however large an association is. */
const boundedEntryTypes = /^(NamedFigure|Savings|Tier|ViewerAction)$/;

const canGrow = ({ type, args }: Field): boolean =>
  isListType(getNullableType(type)) &&
  !isLeafType(getNamedType(type)) &&
  !boundedEntryTypes.test(getNamedType(type).name) &&
  !args.some(({ name }) => name === 'first');

const countArg = (name: string, description: string, defaultValue?: number) =>
  ({ name, description, type: GraphQLInt, defaultValue }) as GraphQLArgument;

/**
 * Adds the arguments `first` and `skip` to each list that can grow. A client that sends neither gets the whole list, or
 * the first `pageSize` entries if the field declares a `pageSize`.
 */
export function pagedLists(schema: GraphQLSchema): GraphQLSchema {
  for (const type of Object.values(schema.getTypeMap())) {
    if (!isObjectType(type) && !isInterfaceType(type)) continue;
    if (unpagedParentTypes.test(type.name)) continue;
    Object.values<Field>(type.getFields()).filter(canGrow).forEach(addPaging);
  }
  return schema;
}

function addPaging(field: Field): void {
  const { pageSize } = field.extensions as { readonly pageSize?: number };
  const limitText = pageSize ? `, up to ${pageSize}` : '';
  field.args = [
    ...field.args,
    countArg('first', `The most entries${limitText}. A shorter page is the last.`, pageSize),
    countArg('skip', 'The number of entries to leave out at the start.'),
  ];
  changeResult<readonly unknown[]>(field, (entries, page: ListPage) => {
    const first = page.first ?? pageSize ?? Infinity;
    const skip = page.skip ?? 0;
    if (skip < 0) throw badInput('skip must be 0 or more.', { field: 'skip' });
    if (first < 1 || first > (pageSize ?? Infinity)) {
      const range = pageSize ? `1 to ${pageSize}` : '1 or more';
      throw badInput(`first must be ${range}.`, { field: 'first' });
    }
    return entries.slice(skip, skip + first);
  });
}
