// Requests in which one list is empty, and all else fits: one for each list that the schema takes.
import {
  astFromValue,
  getNamedType,
  getNullableType,
  isCompositeType,
  isInputObjectType,
  isListType,
  isObjectType,
  isRequiredArgument,
  print,
  type GraphQLArgument,
  type GraphQLField,
  type GraphQLInputType,
  type GraphQLObjectType,
} from 'graphql';
import { schema } from '../permissions/requests';
import { sample, type Named } from '../permissions/samples';
import { millPrices } from '../../support/scenes/mill';
import { birr } from '../../support/scenes/village';

type Field = GraphQLField<unknown, unknown>;
type Values = Readonly<Record<string, unknown>>;

/** A value with one empty list, and the path to that list. */
type Emptied = readonly [path: string, value: unknown];

/** What an input needs beyond its required fields, so that a request gets as far as its list. */
function listExtraFields(type: string, named: Named): Values {
  const text = '18/01/27;80000.00;REOP';
  const party = { kind: 'MEMBER', id: named['enterpriseId'] };
  const payment = { party, direction: 'IN', amount: birr(5), paidAt: '2026-01-05T00:00:00Z', reference: 'Dues' };
  const byType: Readonly<Record<string, Values>> = {
    CorrectEntryInput: { id: party.id },
    EnterPaymentsInput: { bankList: text, payments: [payment] },
    ImportPastActionsInput: { idempotencyKey: 'something' },
    ImportPriceListFileInput: { text: millPrices },
    PaymentInput: payment,
    ProposeOpeningListInput: { datedAt: payment.paidAt },
  };
  return byType[type] ?? {};
}

/** Builds one value of this input type for each list that it contains, at any depth. In each, that list is empty. */
function listEmptied(name: string, whole: GraphQLInputType, named: Named): Emptied[] {
  const type = getNullableType(whole);
  if (isListType(type)) {
    const within = listEmptied(name, type.ofType, named).map(([path, item]): Emptied => [path, [item]]);
    return [[name, []], ...within];
  }
  if (!isInputObjectType(type)) return [];
  const others = { ...(sample(name, type, named) as Values), ...listExtraFields(type.name, named) };
  return Object.values(type.getFields()).flatMap((field) =>
    listEmptied(field.name, field.type, named).map(([path, value]): Emptied => [
      `${name}.${path}`,
      { ...others, [field.name]: value },
    ]),
  );
}

const isAlwaysPassed = (argument: GraphQLArgument): boolean =>
  isRequiredArgument(argument) || ['first', 'text'].includes(argument.name);

/** All fields that need no argument, since each of them may stumble over an empty list. */
function selectAll({ type }: Field, depth = 1): string {
  const whole = getNamedType(type);
  if (!isCompositeType(whole)) return '';
  const fields = depth > 0 && isObjectType(whole) ? Object.values(whole.getFields()) : [];
  const selected = fields
    .filter(({ args }) => !args.some(isAlwaysPassed))
    .map((field) => `${field.name} ${selectAll(field, depth - 1)}`);
  return `{ __typename ${selected.join(' ')} }`;
}

/** Writes a field with `values` as its arguments, and with samples for the other arguments that it needs. */
function call({ name, args }: Field, named: Named, values: Values = {}): string {
  const ids = { ...named, id: named[name] ?? 'none' };
  const passed = args
    .filter((argument) => argument.name in values || isAlwaysPassed(argument))
    .map(({ name, type }) => `${name}: ${print(astFromValue(values[name] ?? sample(name, type, ids), type)!)}`);
  return passed.length > 0 ? `${name}(${passed.join(', ')})` : name;
}

const callsWithEmptyList = (field: Field, named: Named) =>
  field.args.flatMap((argument) =>
    listEmptied(argument.name, argument.type, named).map(([path, value]) => ({
      name: `${field.name} ${path}`,
      call: call(field, named, { [argument.name]: value }),
    })),
  );

/** For each type that a query can reach: the shortest chain of fields to it. Lists come last, since they may be empty. */
function findRoutes(): Map<GraphQLObjectType, readonly Field[]> {
  const routes = new Map<GraphQLObjectType, readonly Field[]>([[schema.getQueryType()!, []]]);
  for (const [from, route] of routes)
    for (const field of Object.values(from.getFields()).toSorted(singleFirst)) {
      const type = getNamedType(field.type);
      if (isObjectType(type) && !routes.has(type)) routes.set(type, [...route, field]);
    }
  return routes;
}

const listRank = ({ type }: Field): number => (isListType(getNullableType(type)) ? 1 : 0);
const singleFirst = (a: Field, b: Field): number => listRank(a) - listRank(b);

export const queriesWithEmptyList = (named: Named) =>
  [...findRoutes()].flatMap(([type, route]) =>
    Object.values(type.getFields()).flatMap((field) =>
      callsWithEmptyList(field, named).map(({ name, call: last }) => {
        const innermost = `${last} ${selectAll(field)}`;
        const selection = route.reduceRight((inner, step) => `${call(step, named)} { ${inner} }`, innermost);
        return { name: `${type.name}.${name}`, query: `{ ${selection} }` };
      }),
    ),
  );

/** Each has the word KEY in place of its idempotency key. */
export const mutationsWithEmptyList = (named: Named) =>
  Object.values(schema.getMutationType()!.getFields()).flatMap((field) =>
    callsWithEmptyList(field, named).map(({ name, call }) => {
      const callWithKey = call.replace('idempotencyKey: "something"', 'idempotencyKey: "KEY"');
      const selection = selectAll(field).replace('{', '{ userErrors { code path }');
      return { name, query: `mutation { ${callWithKey} ${selection} }` };
    }),
  );
