// Chooses the arguments with which a search for secrets asks each query.
import { mapValues, pick, uniq } from 'es-toolkit';
import { getNamedType, type GraphQLField } from 'graphql';
import type { Client } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { listCalls, type Given } from '../../released/every-field';
import { givenFor, idsIn } from '../../released/failures';
import { schema } from './requests';
import { isEntity, writeDocument } from './selections';

/** What the questions of a search are about. */
export interface Subject {
  /** A person who may see all entities. */
  readonly knowing: Client;
  /** Ids and times by the name of the argument that takes them. They are used in every query that has this argument. */
  readonly about: Readonly<Record<string, string>>;
  /** Entities to read before those that the log names, such as the person who owns the secrets. */
  readonly ids?: readonly string[];
  /** Further calls, written out, for the queries whose arguments can't be derived from `about`. */
  readonly calls?: readonly string[];
}

export interface Question {
  readonly query: string;
  /** Names the question in a report: "campaigns", or "node Campaign". */
  readonly title: string;
  readonly document: string;
}

export const queries = Object.values(schema.getQueryType()!.getFields());

type IdsByType = ReadonlyMap<string, readonly string[]>;

/** There are many people and enterprises that are alike, so one of each is enough. */
const maxEntitiesByType: Readonly<Record<string, number>> = { Person: 1, Enterprise: 1 };

/** `idsIn` does not find the ids of these entities in the log. Decided proposals are read only through their lists. */
async function listFurtherIds(knowing: Client): Promise<string[]> {
  const lists: Record<string, { nodes: { id: string }[] }> = await knowing.ask(`{
    allProposals(first: 20, statuses: [OPEN]) { nodes { id } }
    memberInvoices(first: 20, withSalesAndDues: true) { nodes { id } }
    recordedActions(first: 20) { nodes { id } }
  }`);
  return Object.values(lists).flatMap(({ nodes }) => nodes.map(({ id }) => id));
}

async function findEntities({ directory }: SpawnedServer, { knowing, about, ids = [] }: Subject): Promise<IdsByType> {
  const member = about['enterpriseId'] ?? [];
  const candidates = uniq([ids, member, [...idsIn(directory, 'village')], await listFurtherIds(knowing)].flat());
  const nodes = candidates.map((id, index) => `node${index}: node(id: "${id}") { __typename }`);
  const { body } = await knowing.inTurn(`{ ${nodes.join(' ')} }`);
  const idsByType = new Map<string, string[]>();
  for (const [index, id] of candidates.entries()) {
    const type = body.data[`node${index}`]?.__typename as string | undefined;
    if (type) idsByType.set(type, [...(idsByType.get(type) ?? []), id].slice(0, maxEntitiesByType[type]));
  }
  return idsByType;
}

const callWithEach = (query: string, ids: readonly string[] = []) => ids.map((id) => `${query}(id: "${id}")`);

/**
 * A query for one entity is asked for each entity of its type. Any other is asked with its required arguments, with
 * all that have a value, and for the member alone, since some of the other arguments exclude each other.
 */
function chooseCalls(query: GraphQLField<unknown, unknown>, given: Given, idsByType: IdsByType): string[] {
  const type = getNamedType(query.type);
  if (isEntity(type) && query.args[0]?.name === 'id') return callWithEach(query.name, idsByType.get(type.name));
  const calls = listCalls(query, given);
  const isMemberFilter = (name: string) => name === 'enterpriseId' || name === 'partyId';
  const inShortestCall = Object.keys(given).filter((name) => new RegExp(`[( ]${name}: `).test(calls[0]!));
  const forMember = pick(given, [...inShortestCall, ...Object.keys(given).filter(isMemberFilter)]);
  return uniq([...calls, ...listCalls(query, forMember)]);
}

/** Builds documents that ask for every field of every query, and of each entity that the log names. */
export async function everyQuestion(server: SpawnedServer, subject: Subject): Promise<Question[]> {
  const about = mapValues(subject.about, (value) => JSON.stringify(value));
  const given = { ...givenFor('Africa/Addis_Ababa', 'ETB'), first: '20', ...about };
  const idsByType = await findEntities(server, subject);
  const ofQueries = queries.flatMap((field) => {
    const query = field.name;
    const furtherCalls = subject.calls?.filter((call) => call.startsWith(`${query}(`)) ?? [];
    const calls = [...chooseCalls(field, given, idsByType), ...furtherCalls];
    if (calls.length === 0) return [];
    return { query, title: query, document: writeDocument(calls, getNamedType(field.type), given) };
  });
  const ofEntities = [...idsByType].map(([type, ids]) => {
    const document = writeDocument(callWithEach('node', ids), schema.getType(type)!, given);
    return { query: 'node', title: `node ${type}`, document };
  });
  return [...ofQueries, ...ofEntities];
}
