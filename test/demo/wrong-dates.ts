// Finds every date in the arguments and inputs of the schema, and sends extreme, impossible and swapped values.
import { randomUUID } from 'node:crypto';
import * as fc from 'fast-check';
import {
  getNamedType,
  getNullableType,
  isInputObjectType,
  isLeafType,
  isListType,
  isObjectType,
  isRequiredArgument,
  type GraphQLField,
  type GraphQLInputField,
  type GraphQLInputType,
  type GraphQLOutputType,
} from 'graphql';
import { drawValues } from '../support/harness/draw';
import { requestJson } from '../support/harness/json-request';
import { schema } from '../security/permissions/requests';
import { sample, type Named } from '../security/permissions/samples';
import { firstOfEachKind } from '../support/harness/crawl';

type Field = GraphQLField<unknown, unknown>;
type Input = Pick<GraphQLInputField, 'name' | 'type'>;
type Values = Record<string, unknown>;

interface Answer {
  readonly data?: unknown;
  readonly errors?: readonly { readonly message: string; readonly extensions: { readonly code: string } }[];
}
type Send = (query: string, variables?: Values) => Promise<Answer>;

const first = '0000-01-01T00:00:00.000Z';
const last = '9999-12-31T23:59:59.999Z';
const usual = '2026-03-01T00:00:00.000Z';
const anyTime = fc.date({ min: new Date(first), max: new Date(last), noInvalidDate: true }).map((at) => at.toJSON());
const drawn = drawValues(fc.noBias(anyTime), 1, 2);
const times = [
  first,
  last,
  '0099-02-28T12:00:00Z',
  '1900-01-01T00:00:00Z',
  '2200-12-31T23:00:00Z',
  '2026-02-30T00:00:00Z',
  ...drawn,
];
const periods = [
  [first, last],
  [usual, last],
  [first, usual],
  [usual, usual],
  [usual, '2026-01-01T00:00:00Z'],
  [first, '0000-01-01T02:00:00Z'],
  ['9999-12-31T20:00:00Z', last],
  ['9999-01-01T00:00:00Z', '9999-12-30T00:00:00Z'],
  drawn,
];
const endByStart: Named = { start: 'end', periodStartsAt: 'periodEndsAt', startsAt: 'endsAt' };

/** How a query reaches each type that has a field with a date. The field stands in place of the star. */
const places: Named = {
  Query: '*',
  Mutation: '*',
  AuditAccess: 'auditAccess { * }',
  Cluster: 'clusters(first: 1) { nodes { * } }',
  Consortium: 'consortia(first: 1) { nodes { * } }',
  Enterprise: 'enterprises(first: 1) { nodes { * } }',
  SharedAsset: 'sharedAssets(first: 1) { nodes { * } }',
  Booking: 'sharedAssets(first: 1) { nodes { bookings(first: 2) { nodes { * } } } }',
};

/** A subscription that takes a date has the arguments and the answer of a query, which is tried in its place. */
const parents = Object.values(schema.getTypeMap())
  .filter(isObjectType)
  .filter(({ name }) => name !== 'Subscription');

const ownerByType: Named = { Consortium: 'consortiumId', SharedAsset: 'assetId', Booking: 'assetId' };

/** Lists values of an input that each have one wrong date or period. The list is empty if it takes no date. */
function wrongValues(name: string, inputType: GraphQLInputType, ids: Named): unknown[] {
  const type = getNullableType(inputType);
  if (isListType(type)) return wrongValues(name, type.ofType, ids).map((value) => [value]);
  if (isInputObjectType(type)) return vary(Object.values(type.getFields()), sample(name, type, ids) as Values, ids);
  if (type.name === 'Date') return [...times.map((time) => time.slice(0, 10)), 'soon'];
  if (type.name === 'Int' && name === 'year') return [-1, 0, 9999, 2 ** 31 - 1];
  return type.name === 'DateTime' ? times : [];
}

const vary = (inputs: readonly Input[], valid: Values, ids: Named): Values[] =>
  inputs.flatMap(({ name, type }) => {
    const end = getNamedType(type).name === 'DateTime' && inputs.find((input) => input.name === endByStart[name]);
    return [
      ...wrongValues(name, type, ids).map((value) => ({ ...valid, [name]: value })),
      ...(end ? periods.map(([from, until]) => ({ ...valid, [name]: from, [end.name]: until })) : []),
    ];
  });

/** Selects the fields of a type, since some are calculated only when they are asked for. */
function select(outputType: GraphQLOutputType, depth: number): string {
  const type = getNamedType(outputType);
  if (isLeafType(type)) return '';
  const fields = isObjectType(type) && depth > 0 ? Object.values(type.getFields()) : [];
  const plainFields = fields.filter(
    (field) => !field.args.some(isRequiredArgument) && (depth > 1 || isLeafType(getNamedType(field.type))),
  );
  return `{ __typename ${plainFields.map((field) => `${field.name} ${select(field.type, depth - 1)}`).join(' ')} }`;
}

function writeDocument(parent: string, { name, args, type }: Field): string {
  const place = places[parent];
  if (!place) throw new Error(`${parent}.${name} takes a date. Add ${parent} to the places.`);
  const variables = args.map((arg) => `$${arg.name}: ${String(arg.type)}`).join();
  const call = `${name}(${args.map((arg) => `${arg.name}: $${arg.name}`).join()})`;
  if (parent === 'Mutation') return `mutation (${variables}) { ${call} { userErrors { code } } }`;
  return `query (${variables}) { ${place.replace('*', `${call} ${select(type, 2)}`)} }`;
}

/** Finds a member, a cluster and a joint action of each kind, by the names of the arguments that take them. */
async function findIds(send: Send): Promise<Named> {
  const lists = ['enterprises', 'clusters', 'suppliers', 'jointActions'].map(
    (list) => `${list}(first: 20) { nodes { id } }`,
  );
  const { data, errors } = await send(`{ ${lists.join(' ')} }`);
  if (errors) throw new Error(JSON.stringify(errors));
  const found = JSON.stringify(data).match(/[a-z]+_\w+/g)!;
  const ids = Object.fromEntries(found.map((id) => [`${id.split('_')[0]}Id`, id]));
  return { ...ids, partyId: ids['enterpriseId']!, actionId: found.at(-1)! };
}

/** Sends the wrong dates of one field. The result has an entry for each request, which is a text for a fault. */
async function tryField(send: Send, parent: string, field: Field, ids: Named, triesAll: boolean) {
  const needed = field.args.filter((arg) => isRequiredArgument(arg) || arg.name === 'first');
  const valid = Object.fromEntries(needed.map(({ name, type }) => [name, sample(name, type, ids)]));
  const outcomes = [];
  const attempts = vary(field.args, valid, ids).filter((_, nth) => triesAll || nth % 3 === field.name.length % 3);
  for (const variables of attempts) {
    if (parent === 'Mutation') Object.assign(variables['input']!, { idempotencyKey: randomUUID() });
    const { errors = [] } = await send(writeDocument(parent, field), variables);
    const fault = errors.find(
      ({ message, extensions }) => extensions.code !== 'BAD_USER_INPUT' && !message.includes('A DateTime is'),
    );
    outcomes.push(fault && `${parent}.${field.name} ${JSON.stringify(variables)}: ${fault.message}`);
  }
  return outcomes;
}

/** A field is tried again in another association only if that has other kinds of things that the field is about. */
function describeCase(parent: string, { name, args }: Field, ids: Named): string {
  const values = JSON.stringify(args.filter(isRequiredArgument).map((arg) => sample(arg.name, arg.type, ids)));
  const owner = ids[ownerByType[parent] ?? ''];
  return `${parent}.${name} ${values} ${owner}`.replace(/_\w+/g, '');
}

/**
 * Returns the number of requests, and those that failed. Some of the mutations are accepted, so use a copy.
 * @param triesAll whether each date gets all wrong values, or every third
 */
export async function tryWrongDates(url: string, tokens: readonly string[], triesAll: boolean) {
  const outcomes: (string | undefined)[] = [];
  const isNew = firstOfEachKind((description) => description);
  for (const token of tokens) {
    const headers = { 'content-type': 'application/json', authorization: `Bearer ${token}` };
    const send: Send = async (query, variables) =>
      (await requestJson(`${url}/graphql`, headers, { query, variables })).body as Answer;
    const ids = await findIds(send);
    for (const parent of parents)
      for (const field of Object.values(parent.getFields()))
        if (isNew(describeCase(parent.name, field, ids)))
          outcomes.push(...(await tryField(send, parent.name, field, ids, triesAll)));
  }
  return { count: outcomes.length, faults: outcomes.filter((fault) => fault !== undefined) };
}
