// Asks for every field of the API on the data of an earlier release, and collects the errors.
import { join } from 'node:path';
import { openDatabase } from '@jointly/sqlite';
import { omit } from 'es-toolkit';
import { getNamedType, type GraphQLSchema } from 'graphql';
import { Temporal } from 'temporal-polyfill';
import { Client } from '../support/harness/client';
import type { SpawnedServer } from '../support/harness/spawned-server';
import { everyField, listCalls, type Given } from './every-field';

const typesByIdPrefix: Readonly<Record<string, string>> = {
  enterprise: 'Enterprise',
  supplier: 'Supplier',
  cluster: 'Cluster',
  person: 'Person',
  network: 'Network',
  purchase: 'BulkPurchase',
  asset: 'SharedAsset',
  consortium: 'Consortium',
  meeting: 'Meeting',
  sale: 'JointSale',
  mark: 'QualityMark',
  campaign: 'Campaign',
  booking: 'Booking',
  series: 'BookingSeries',
  reading: 'MeterReading',
  charge: 'AccountItem',
  item: 'AccountItem',
  proposal: 'Proposal',
  dispute: 'Dispute',
  round: 'OrderRound',
  recorded: 'RecordedAction',
  agreement: 'SupplyAgreement',
  priceList: 'PriceList',
  memberInvoice: 'MemberInvoice',
  suggestion: 'Suggestion',
};

export const people = ['coordinator', 'treasurer', 'member-1'];

function loginOf(name: string, association: string): string {
  if (association === 'village') return `${name.replace('member-1', 'delegate0')}@village`;
  return association === 'reop' ? name : `${association}-${name}`;
}

/** The ids that an association's log names. */
export function idsIn(directory: string, association: string): Set<string> {
  const db = openDatabase(join(directory, 'log/log.db'), { readonly: true });
  const bodies = db.prepare<[string], string>('SELECT body FROM events WHERE association = ?').pluck().all(association);
  db.close();
  return new Set(bodies.join().match(/\b[a-z][a-zA-Z]*_[0-9a-f]{16,32}(_\w+)?\b/g));
}

/** The ids that an association's log names, by their GraphQL type. */
function readIdsByType(directory: string, association: string): Map<string, string[]> {
  const idsByType = new Map<string, string[]>();
  for (const id of idsIn(directory, association)) {
    const type = typesByIdPrefix[id.slice(0, id.indexOf('_'))];
    if (type) idsByType.set(type, [...(idsByType.get(type) ?? []), id]);
  }
  return idsByType;
}

/** Values for the arguments that are not ids. */
export function givenFor(timeZone: string, currency: string): Given {
  const month = (date: string) =>
    JSON.stringify(Temporal.PlainDate.from(date).toZonedDateTime(timeZone).toInstant().toString());
  return {
    first: '2',
    minutes: '60',
    year: '2025',
    terms: `{ title: "Dues", periodStartsAt: "2026-01-01T00:00:00Z", periodEndsAt: "2027-01-01T00:00:00Z", dueAt: "2027-02-01T00:00:00Z", rates: [{ amount: { amount: "100", currency: "${currency}" } }] }`,
    lines: '[]',
    code: '"F1"',
    list: '"members"',
    members: '[{ name: "Hawi" }]',
    priceListIds: '"priceList_1"',
    text: '"18/01/27;80000.00;REOP"',
    figure: 'SAVINGS',
    date: '"2025-06-02"',
    asOf: '"2025-12-01T00:00:00Z"',
    at: '"2025-06-02T00:00:00Z"',
    start: month('2025-06-01'),
    end: month('2025-07-01'),
    sequence: '1',
    amount: '"10"',
    direction: 'IN',
  };
}

/**
 * Asks for every field of the API in an association. The `askers` send every query. Besides, each of the `people` reads
 * one object of each type through `node`, and each reads a different one.
 * @returns the errors, except those that only say that something is missing or forbidden
 */
export async function failuresIn(
  server: SpawnedServer,
  association: string,
  askers: readonly string[],
  schema: GraphQLSchema,
): Promise<string[]> {
  const idsByType = readIdsByType(server.directory, association);
  const firstId = (type: string): string => JSON.stringify(idsByType.get(type)?.[0] ?? 'none');
  const clients = await Promise.all(people.map((name) => Client.of(server, loginOf(name, association), association)));
  const { timeZone, currency } = (await clients[0]!.ask('{ association { timeZone currency } }')).association;
  const given: Given = {
    ...givenFor(timeZone, currency),
    book: firstId('Consortium'),
    actionId: firstId('SharedAsset'),
    enterpriseId: firstId('Enterprise'),
    clusterId: firstId('Cluster'),
    partyId: firstId('Enterprise'),
    purchaseId: firstId('BulkPurchase'),
    id: firstId('BulkPurchase'),
  };
  const requests = [
    ...listQueries(schema, given).flatMap((document) => askers.map((person): Request => ({ person, document }))),
    ...[...idsByType].flatMap(([type, ids]) => listNodeRequests(schema, given, type, ids)),
  ];
  const failures = new Set<string>();
  for (const { person, document, variables } of requests) {
    const { body } = await clients[people.indexOf(person)]!.inTurn(document, variables);
    for (const { message, path, extensions } of (body as Answer).errors ?? [])
      if (!expectedCodes.has(extensions.code))
        failures.add(`${person} of ${association}: ${extensions.code} at ${path?.join('.')}: ${message}`);
  }
  return [...failures];
}

interface Request {
  readonly person: string;
  readonly document: string;
  readonly variables?: object;
}

function listQueries(schema: GraphQLSchema, given: Given): string[] {
  return Object.values(schema.getQueryType()!.getFields()).flatMap((field) => {
    // The items of an earlier time take no further filters, and `end` takes the place of `asOf` in results.
    const values = ['accountItems', 'results'].includes(field.name) ? omit(given, ['asOf']) : given;
    // `calendarFeed` needs one of its two optional arguments, so it is never asked without any.
    const calls = listCalls(field, values).filter((call) => call !== 'calendarFeed');
    const selections = everyField(schema, getNamedType(field.type), given, 1);
    return calls.flatMap((call) => selections.map((selection) => `{ ${call} { ${selection} } }`));
  });
}

/**
 * The id is a variable, so that the server checks each long document once for all people. Its name differs in each
 * association, since further uses would make the server compile it.
 */
function listNodeRequests(schema: GraphQLSchema, given: Given, type: string, ids: readonly string[]): Request[] {
  return everyField(schema, schema.getType(type)!, given, 1).flatMap((selection) =>
    people.map((person, index) => ({
      person,
      document: `query ${ids[0]}($id: ID!) { node(id: $id) { ... on ${type} { ${selection} } } }`,
      variables: { id: ids[Math.floor((index * ids.length) / people.length)] },
    })),
  );
}

interface Answer {
  readonly errors?: readonly {
    readonly message: string;
    readonly path?: readonly (string | number)[];
    readonly extensions: { readonly code: string };
  }[];
}

/** What somebody may not see, or what is not there. */
const expectedCodes = new Set(['NOT_FOUND', 'FORBIDDEN']);
