// Reads everything that a person can get from a server.
import { getNamedType, getNullableType, isInterfaceType, isListType, isObjectType } from 'graphql';
import { limits } from '../../../apps/api/src/core/graphql/execution/options';
import type { Client } from '../../support/harness/client';
import { crawl, firstOfEachKind } from '../../support/harness/crawl';
import type { Browsing } from '../../support/harness/sign-in';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { everyField, listCalls, type Descend, type Given } from '../../released/every-field';
import { givenFor, idsIn } from '../../released/failures';
import { schema } from './requests';

/** Starts a server for one test, without the limits that questions for every field would exceed. */
export async function serverForLongQuestions(): Promise<SpawnedServer> {
  // Lists with all fields of their entries cost more than one request may.
  jest.replaceProperty(limits, 'cost', Infinity);
  jest.replaceProperty(limits, 'tokens', Infinity);
  // Compiling these long documents takes longer than answering them.
  jest.replaceProperty(limits, 'usesBeforeCompiling', 0);
  afterTest(() => jest.restoreAllMocks());
  const server = await SpawnedServer.here(freshDirectory(), { JOINTLY_WORK_PER_PERSON: '1000000' });
  afterTest(() => server.discard());
  return server;
}

/** There are many people and enterprises that are alike, so one of each is enough. */
const maxObjectsByType: Readonly<Record<string, number>> = { Person: 1, Enterprise: 1 };

/**
 * Plain values, such as amounts, are read to any depth. Lists of entities are read one step deep. A link to a single
 * entity is not followed, since each entity is read through `node` anyway.
 */
const intoLists: Descend = ({ name, type }, depth) => {
  const named = getNamedType(type);
  const isEntity = isInterfaceType(named) || (isObjectType(named) && named.getInterfaces().length > 0);
  if (!isEntity) return name === 'edges' || (depth === 0 && named.name.endsWith('Connection')) ? undefined : depth;
  return depth > 0 && isListType(getNullableType(type)) ? depth - 1 : undefined;
};

/**
 * Builds documents that ask for every field of every query, and of each entity that the log names.
 * @param knowing a person who may see all entities
 * @param first the ids to begin with
 */
export async function everyQuestion(server: SpawnedServer, knowing: Client, first: string[], about: Given) {
  const given = { ...givenFor('Africa/Addis_Ababa', 'ETB'), first: '20', ...about };
  const questions = Object.values(schema.getQueryType()!.getFields()).flatMap((field) => {
    const calls = listCalls(field, given);
    const type = getNamedType(field.type);
    const selections = type.name === 'Node' ? [] : everyField(schema, type, given, 1, intoLists);
    return calls.flatMap((call) => selections.map((selection) => `{ ${call} { ${selection} } }`));
  });
  const idsByType = new Map<string, string[]>();
  for (const id of new Set([...first, ...idsIn(server.directory, 'village')])) {
    const { body } = await knowing.inTurn('query ($id: ID!) { node(id: $id) { __typename } }', { id });
    const type = body.data.node?.__typename as string | undefined;
    if (type) idsByType.set(type, [...(idsByType.get(type) ?? []), id].slice(0, maxObjectsByType[type]));
  }
  // One request asks all things of a type.
  for (const [type, ids] of idsByType) {
    const nodes = ids.map((id, index) => `${type}${index}: node(id: "${id}") { ...Fields }`).join(' ');
    for (const selection of everyField(schema, schema.getType(type)!, given, 1, intoLists))
      questions.push(`{ ${nodes} } fragment Fields on ${type} { ${selection} }`);
  }
  return questions;
}

/**
 * Each reader's answers, by the beginning of their question. All ask one question before the next, while the server
 * still has its document.
 */
export async function answersTo(questions: readonly string[], readers: readonly Client[]) {
  const answersByReader = new Map(readers.map((reader) => [reader, [] as [string, string][]]));
  for (const document of questions)
    for (const [reader, answers] of answersByReader) {
      const { body } = await reader.inTurn(document);
      const where = document.slice(0, 70);
      const failure = body.errors?.find(
        (error: { extensions?: { code: string } }) => !refusals.has(error.extensions?.code),
      );
      if (failure) throw new Error(`${where}: ${JSON.stringify(failure)}`);
      answers.push([where, JSON.stringify(body)]);
    }
  return answersByReader;
}

const refusals = new Set<unknown>(['NOT_FOUND', 'FORBIDDEN', 'BAD_USER_INPUT']);

/** Pages that differ only in their ids, order or filter are of one kind. A download is a kind of its own. */
const kindOf = (path: string): string =>
  path.replace(/_\w+|\d+|\?.*/g, '') + (path.includes('download=') ? ' file' : '');

/** The pages and downloads at these paths, and one of each other kind behind their links. */
export async function pagesFor(open: Browsing, paths: readonly string[]): Promise<[string, string][]> {
  // Workbooks are packed, and have the same cells as the CSV file.
  const openAsText: Browsing = (path) => open(path.replace('=xlsx', '=csv'));
  const lastOfEachKind = new Map(paths.map((path) => [kindOf(path), path]));
  const pages = await crawl(openAsText, [...lastOfEachKind.values()], firstOfEachKind(kindOf));
  expect(pages.filter(({ status }) => status >= 500).map(({ path }) => path)).toEqual([]);
  return pages.map(({ path, text }) => [path, text]);
}

/** The papers and calendars whose addresses are in what was read. */
export function filesIn(read: readonly [string, string][], { url }: SpawnedServer): Promise<[string, string][]> {
  const addresses = read.flatMap(([where, text]) =>
    [...text.matchAll(/\/(evidence|calendar)\/[\w.-]+/g)].map(([path]) => [path, where] as const),
  );
  return Promise.all(
    [...new Map(addresses)].map(async ([path, where]) => [where, await (await fetch(url + path)).text()]),
  );
}
