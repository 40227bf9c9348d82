// Reads everything that people can get from a server: the answers of the API, the pages, and the files behind them.
import { logExportPath } from '@jointly/console-contract';
import { limits } from '../../../apps/api/src/core/graphql/execution/options';
import { caughtUp } from '../../support/harness/caught-up';
import type { Client } from '../../support/harness/client';
import { crawl, firstOfEachKind } from '../../support/harness/crawl';
import { signedIn, type Browsing } from '../../support/harness/sign-in';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { everyQuestion, type Question, type Subject } from './questions';

/** Something that a reader got, and the title of the question or the path of the page that gave it. */
export interface Received {
  readonly where: string;
  readonly text: string;
}

interface Search extends Subject {
  readonly readers: Readonly<Record<string, Client>>;
  /** The readers who also open the pages. Each of them tries the addresses that the earlier ones had links to. */
  readonly onPages?: readonly string[];
}

export interface Reading {
  readonly receivedByReader: ReadonlyMap<string, readonly Received[]>;
  /** The queries that gave data to at least one reader. A query that gives nobody anything can't show a leak. */
  readonly queriesWithData: ReadonlySet<string>;
}

/** Starts a server for one test, without the limits that questions for every field would exceed. */
export async function serverForLongQuestions(): Promise<SpawnedServer> {
  // Lists with all fields of their entries cost more than one request may.
  jest.replaceProperty(limits, 'cost', Infinity);
  jest.replaceProperty(limits, 'tokens', Infinity);
  // Compiling a document takes longer than answering it for a few readers.
  jest.replaceProperty(limits, 'usesBeforeCompiling', Infinity);
  afterTest(() => jest.restoreAllMocks());
  const server = await SpawnedServer.here(freshDirectory(), { JOINTLY_WORK_PER_PERSON: '1000000' });
  afterTest(() => server.discard());
  return server;
}

/** The export of the log is not made from answers of the API, so every reader tries it. */
const exportPath = `/village/${logExportPath.join('/')}`;

/** Lets each reader ask for every field of the API, and some of them open every kind of page. */
export async function readEverything(server: SpawnedServer, search: Search): Promise<Reading> {
  await caughtUp(server);
  const { receivedByReader, queriesWithData } = await askAll(await everyQuestion(server, search), search.readers);
  const { readers, onPages = [] } = search;
  const paths = new Set(['/village']);
  for (const who of new Set([...onPages, ...Object.keys(readers)])) {
    const open = await signedIn(server, readers[who]!);
    const pages = onPages.includes(who) ? await openPages(open, [...paths]) : [];
    for (const { where } of pages) paths.add(where);
    const received = receivedByReader.get(who)!;
    received.push(...pages, { where: exportPath, text: await (await open(exportPath)).text() });
    received.push(...(await fetchFiles(received, server)));
  }
  return { receivedByReader, queriesWithData };
}

/** All readers ask one question before the next, while the server still has its document. */
async function askAll(questions: readonly Question[], readers: Search['readers']) {
  const receivedByReader = new Map(Object.keys(readers).map((who) => [who, [] as Received[]]));
  const queriesWithData = new Set<string>();
  for (const question of questions)
    for (const [who, received] of receivedByReader) {
      const body = await ask(readers[who]!, question);
      received.push({ where: question.title, text: JSON.stringify(body) });
      if (hasData(body.data)) queriesWithData.add(question.query);
    }
  return { receivedByReader, queriesWithData };
}

const refusals = new Set<unknown>(['NOT_FOUND', 'FORBIDDEN', 'BAD_USER_INPUT']);

async function ask(reader: Client, { title, document }: Question): Promise<{ data?: unknown }> {
  const { body } = await reader.inTurn(document);
  const errors: { extensions?: { code: string } }[] = body.errors ?? [];
  const failure = errors.find(({ extensions }) => !refusals.has(extensions?.code));
  if (failure) throw new Error(`${title}: ${JSON.stringify(failure)}`);
  return body;
}

/** Null, false, zero and empty lists are no data. Neither are the id and the paging that even an empty answer has. */
function hasData(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return Boolean(value) && Number(value) !== 0;
  return Object.entries(value).some(([key, inner]) => !['id', 'pageInfo', 'currency'].includes(key) && hasData(inner));
}

/** Pages that differ only in their ids, order or filter are of one kind. A download is a kind of its own. */
const kindOf = (path: string): string =>
  path.replace(/_\w+|\d+|\?.*/g, '') + (path.includes('download=') ? ' file' : '');

/** Opens one page or download of each kind: first of these paths, and then of those behind their links. */
async function openPages(open: Browsing, paths: readonly string[]): Promise<Received[]> {
  // Workbooks are packed, and have the same cells as the CSV file.
  const openAsText: Browsing = (path) => open(path.replace('=xlsx', '=csv'));
  const lastOfEachKind = new Map(paths.map((path) => [kindOf(path), path]));
  const pages = await crawl(openAsText, [...lastOfEachKind.values()], firstOfEachKind(kindOf));
  expect(pages.filter(({ status }) => status >= 500).map(({ path }) => path)).toEqual([]);
  return pages.map(({ path, text }) => ({ where: path, text }));
}

/** Fetches the papers and calendars whose addresses are in what a reader got. */
function fetchFiles(received: readonly Received[], { url }: SpawnedServer): Promise<Received[]> {
  const addresses = received.flatMap(({ where, text }) =>
    [...text.matchAll(/\/(evidence|calendar)\/[\w.-]+/g)].map(([path]) => [path, where] as const),
  );
  return Promise.all(
    [...new Map(addresses)].map(async ([path, where]) => ({ where, text: await (await fetch(url + path)).text() })),
  );
}
