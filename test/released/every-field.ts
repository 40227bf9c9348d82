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
const mostTokens = 3_500;
/** With a round's other fields, these would cost more than a request may. So each fills a document. */
const costly = /: (earlierExtras|formerDepositArticles|goodsByPlace|newerPrices)\b/;
const tokensIn = (selection: string): number =>
  costly.test(selection) ? mostTokens : selection.match(/[{}():]|[^\s{}():]+/g)!.length;

/** The depth that is left inside a field. Undefined if the field is not asked. */
export type Descend = (field: GraphQLField<unknown, unknown>, depth: number) => number | undefined;

const stepByStep: Descend = ({ type }, depth) =>
  depth === 0 ? undefined : depth - Number(!getNamedType(type).name.endsWith('Connection'));

/**
 * Selections that together ask every field of a type, and those of the things in it as many steps away as `depth` says.
 * @param given for the arguments that a field can't do without
 */
export function everyField(
  schema: GraphQLSchema,
  type: GraphQLNamedType,
  given: Given,
  depth: number,
  descend = stepByStep,
): string[] {
  const fields = typesOf(schema, type).flatMap((one) => {
    const asked = Object.values(one.getFields()).flatMap((field) => selected(schema, field, given, depth, descend));
    return one === type ? asked : asked.map((field) => `... on ${one.name} { ${field} }`);
  });
  const selections: string[] = [];
  let tokensInLast = Infinity;
  for (const field of fields) {
    const tokens = tokensIn(field);
    const fits = tokensInLast + tokens < mostTokens;
    selections.push(fits ? `${selections.pop()} ${field}` : field);
    tokensInLast = fits ? tokensInLast + tokens : tokens;
  }
  return selections;
}

/** An interface is asked as each type that it stands for. */
const typesOf = (schema: GraphQLSchema, type: GraphQLNamedType) =>
  isInterfaceType(type) ? schema.getPossibleTypes(type) : isObjectType(type) ? [type] : [];

function selected(
  schema: GraphQLSchema,
  field: GraphQLField<unknown, unknown>,
  given: Given,
  depth: number,
  descend: Descend,
): string[] {
  const type = getNamedType(field.type);
  // Types of one interface may disagree on whether a field of the same name can be null.
  const alias = `${field.name}_${String(field.type).replace(/\W/g, '_')}`;
  const asked = `${alias}: ${field.name}${argumentsOf(field, given)}`;
  if (isLeafType(type)) return [asked];
  const inside = descend(field, depth);
  if (inside === undefined) return [];
  return everyField(schema, type, given, inside, descend).map((selection) => `${asked} { ${selection} }`);
}

/** Arguments whose names mean something else in other fields. */
const givenByField: Readonly<Record<string, Given>> = {
  contractCorrection: { prices: '["3"]' },
  knownArticles: { supplierId: '"supplier_1"' },
  tariffDifferences: { tariffId: '"tariff_1"', basis: 'HOUR', member: '"30"', nonMember: '"40"', minimumCharge: '"0"' },
};

/** @param all also those that can be left out, where there is a value */
export function argumentsOf({ name, args }: GraphQLField<unknown, unknown>, forAll: Given, all = false): string {
  const given = { ...forAll, ...givenByField[name] };
  // A bank's list comes as `text` or as a file, so neither is required.
  // A cluster's months need one of two pairs of times.
  const needed = ['first', 'text', ...(name === 'months' ? ['start', 'end'] : [])];
  const isNeeded = (one: GraphQLArgument) => isRequiredArgument(one) || needed.includes(one.name);
  const asked = args.filter((one) => isNeeded(one) || (all && one.name in given));
  const unknown = asked.find((one) => !(one.name in given));
  if (unknown) throw new Error(`Say in the test which ${unknown.name} ${name} is asked with.`);
  return asked.length > 0 ? `(${asked.map((one) => `${one.name}: ${given[one.name]}`).join(' ')})` : '';
}
