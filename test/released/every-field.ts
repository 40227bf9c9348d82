// Builds GraphQL selections that ask for every field of a type, so that a test can look for errors or leaks in all of
// them.
import {
  getNamedType,
  isInterfaceType,
  isLeafType,
  isObjectType,
  isRequiredArgument,
  type GraphQLArgument,
  type GraphQLField,
  type GraphQLNamedType,
  type GraphQLSchema,
} from 'graphql';

/** Values of arguments by their names, as they are written in a document. */
export type Given = Readonly<Record<string, string>>;

/** A server takes 4,000 tokens in a document. */
const maxTokens = 3_500;
/** With the other fields of a round or a cluster, these would cost more than a request may. So each fills a document. */
const costly = /: (earlierExtras|formerDepositArticles|goodsByPlace|newerPrices|targetCourses|quarters|independence)\b/;
const countTokens = (selection: string): number =>
  costly.test(selection) ? maxTokens : selection.match(/[{}():]|[^\s{}():]+/g)!.length;

/**
 * The depth that is left inside a field, or undefined if the field is not asked. Each nested object takes one step of
 * the depth. A connection only wraps a list, and takes none.
 */
function descend({ type }: GraphQLField<unknown, unknown>, depth: number): number | undefined {
  if (depth === 0) return undefined;
  return getNamedType(type).name.endsWith('Connection') ? depth : depth - 1;
}

/**
 * Builds selections that together ask for every field of a type, and for those of nested objects down to `depth`.
 * Each selection is small enough for one request.
 * @param given the values for required arguments
 */
export function everyField(schema: GraphQLSchema, type: GraphQLNamedType, given: Given, depth: number): string[] {
  const fields = typesOf(schema, type).flatMap((objectType) => {
    const ownFields = Object.values(objectType.getFields()).flatMap((field) =>
      selectField(schema, field, given, depth),
    );
    return objectType === type ? ownFields : ownFields.map((field) => `... on ${objectType.name} { ${field} }`);
  });
  return packIntoSelections(fields);
}

/** Joins fields into as few selections as the limit of tokens allows. */
function packIntoSelections(fields: readonly string[]): string[] {
  const selections: string[] = [];
  let tokensInLast = Infinity;
  for (const field of fields) {
    const tokens = countTokens(field);
    const fits = tokensInLast + tokens < maxTokens;
    selections.push(fits ? `${selections.pop()} ${field}` : field);
    tokensInLast = fits ? tokensInLast + tokens : tokens;
  }
  return selections;
}

/** An interface is asked as each type that it stands for. */
function typesOf(schema: GraphQLSchema, type: GraphQLNamedType) {
  if (isInterfaceType(type)) return schema.getPossibleTypes(type);
  return isObjectType(type) ? [type] : [];
}

function selectField(
  schema: GraphQLSchema,
  field: GraphQLField<unknown, unknown>,
  given: Given,
  depth: number,
): string[] {
  const type = getNamedType(field.type);
  // Types of one interface may disagree on whether a field of the same name can be null.
  const alias = `${field.name}_${String(field.type).replace(/\W/g, '_')}`;
  const asked = `${alias}: ${field.name}${writeArguments(field, given)}`;
  if (isLeafType(type)) return [asked];
  const inside = descend(field, depth);
  if (inside === undefined) return [];
  return everyField(schema, type, given, inside).map((selection) => `${asked} { ${selection} }`);
}

const someDay = '"2025-12-01T00:00:00Z"';
const someBirr = '{ amount: "10", currency: "ETB" }';

/** Arguments whose names mean something else in other fields. */
const valuesByField: Readonly<Record<string, Given>> = {
  contractCorrection: { prices: '["3"]' },
  knownArticles: { supplierId: '"supplier_1"' },
  pickupSheet: { roundIds: '["round_1"]' },
  recordShares: {
    figures: `{ kind: PURCHASE, happenedAt: ${someDay}, amount: ${someBirr}, rows: [{ enterpriseId: "enterprise_1", quantity: "1" }] }`,
  },
  splitShares: {
    figures: `{ enterpriseId: "enterprise_1", happenedAt: ${someDay}, paid: ${someBirr}, rows: [{ enterpriseId: "enterprise_1" }] }`,
  },
  knownPriceDeal: {
    figures: `{ item: { name: "Sugar", unit: "kg", unitDecimals: 0 }, minimumQuantity: { value: "1", unit: "kg" }, tiers: [{ from: "0", unitPrice: ${someBirr} }] }`,
  },
  recordsBilledUntil: { datedAt: someDay },
  similarActions: { kind: 'PURCHASE', happenedAt: someDay, total: someBirr, amount: someBirr },
  tariffDifferences: { tariffId: '"tariff_1"', basis: 'HOUR', member: '"30"', nonMember: '"40"', minimumCharge: '"0"' },
};

/** Writes a query field in up to two ways: with only its required arguments, and with all that have a value. */
export function listCalls(field: GraphQLField<unknown, unknown>, values: Given): string[] {
  const shortest = writeArguments(field, values);
  const longest = writeArguments(field, values, { withOptional: true });
  return [...new Set([shortest, longest])].map((written) => `${field.name}${written}`);
}

/** Writes the arguments of a field in parentheses. Without any, the result is empty. */
export function writeArguments(
  { name, args }: GraphQLField<unknown, unknown>,
  commonValues: Given,
  { withOptional = false } = {},
): string {
  const values = { ...commonValues, ...valuesByField[name] };
  // A bank's list comes as `text` or as a file, so neither is required.
  // A cluster's months need one of two pairs of times.
  const needed = ['first', 'text', ...(name === 'months' ? ['start', 'end'] : [])];
  const isNeeded = (argument: GraphQLArgument) => isRequiredArgument(argument) || needed.includes(argument.name);
  const passed = args.filter((argument) => isNeeded(argument) || (withOptional && argument.name in values));
  const unknown = passed.find((argument) => !(argument.name in values));
  if (unknown) throw new Error(`Say in the test which ${unknown.name} ${name} is asked with.`);
  if (passed.length === 0) return '';
  return `(${passed.map((argument) => `${argument.name}: ${values[argument.name]}`).join(' ')})`;
}
