// Compares the answers of compiled queries with those of interpreted ones.
import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assertInputType, getOperationAST, Kind, OperationTypeNode, parse, typeFromAST } from 'graphql';
import type { Server } from '@jointly/console-contract';
import { limits } from '../../apps/api/src/core/graphql/execution/options';
import { openConsole } from '../../apps/api/src/core/pages/console';
import { documents } from '../../apps/console/src/api/graphql';
import '../../apps/console/src/messages';
import '../../apps/console/src/pages';
import type { Client } from '../support/harness/client';
import { schema } from '../security/permissions/requests';
import { sample, type Named } from '../security/permissions/samples';

/** Blanks the values that differ in every answer: ids of requests, consistency tokens, and signed addresses. */
const withoutVolatileValues = (answer: unknown): unknown =>
  JSON.parse(
    JSON.stringify(answer).replaceAll(
      /"(correlationId|consistencyToken)":"[^"]*"|\/(evidence|calendar)\/[\w.-]+/g,
      (_, name) => (name ? `"${name}":""` : ''),
    ),
  );

/**
 * The server compiles a document that it has seen often enough, and interprets all others. So this sends the document
 * until it is compiled, and compares its answer with that of a copy which a random comment makes new.
 */
export async function expectSameAnswerCompiled(ask: (document: string) => Promise<unknown>, document: string) {
  for (let use = 0; use < limits.usesBeforeCompiling; use++) await ask(document);
  const interpreted = withoutVolatileValues(await ask(`${document}\n# ${randomUUID()}`));
  expect([document, withoutVolatileValues(await ask(document))]).toEqual([document, interpreted]);
}

/** During the present group of tests, new servers in this process compile a query at its second use. */
export function compileAtSecondUse(): void {
  let replaced: jest.ReplaceProperty<number>;
  beforeAll(() => {
    replaced = jest.replaceProperty(limits, 'usesBeforeCompiling', 1);
  });
  afterAll(() => replaced.restore());
}

/** A query as a page has sent it, with its variables and the reader's rights. */
interface Use {
  readonly ask: (document: string) => Promise<unknown>;
  readonly answerLength: number;
}

/** During the present group of tests, notes for each document of the pages the use that got the longest answer. */
export function recordQueries(): ReadonlyMap<string, Use> {
  const uses = new Map<string, Use>();
  const recording = (server: Server): Server => ({
    ...server,
    async ask(document, variables) {
      const answer = await server.ask(document, variables);
      const answerLength = JSON.stringify(answer).length;
      if (answerLength > (uses.get(document)?.answerLength ?? 0))
        uses.set(document, { ask: (text) => server.ask(text, variables), answerLength });
      return answer;
    },
  });
  const app = openConsole();
  const respond = app.respond.bind(app);
  // A spy would keep every page.
  beforeAll(() => {
    app.respond = (request, server) => respond(request, recording(server));
  });
  afterAll(() => {
    app.respond = respond;
  });
  return uses;
}

function documentsOfManual(): string[] {
  const pages = readdirSync('docs', { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.md'));
  return ['README.md', ...pages.map((name) => join('docs', name))].flatMap(
    (page) => readFileSync(page, 'utf8').match(/(?<=```graphql\n).*?(?=```)/gs) ?? [],
  );
}

/** Values for the required variables of a document. */
function sampleVariables(document: string, ids: Named): object {
  const definitions = getOperationAST(parse(document))?.variableDefinitions ?? [];
  const entries = definitions
    .filter(({ type }) => type.kind === Kind.NON_NULL_TYPE)
    .map(({ variable: { name }, type }) => [
      name.value,
      sample(name.value, assertInputType(typeFromAST(schema, type)), ids),
    ]);
  return Object.fromEntries(entries);
}

/** Fragments are sent within other documents, and subscriptions are never compiled. */
function isSentOverHttp(document: string): boolean {
  const definition = getOperationAST(parse(document));
  return Boolean(definition) && definition?.operation !== OperationTypeNode.SUBSCRIPTION;
}

/** Checks every document of the console and the manual. `client` sends those that no page has sent, with `ids`. */
export async function expectSameAnswersCompiled(uses: ReadonlyMap<string, Use>, client: Client, ids: Named) {
  expect(uses.size).toBeGreaterThan(100);
  for (const [document, { ask }] of uses) await expectSameAnswerCompiled(ask, document);
  const unused = [...documents, ...documentsOfManual()].filter((text) => !uses.has(text) && isSentOverHttp(text));
  for (const document of unused) {
    const variables = sampleVariables(document, ids);
    await expectSameAnswerCompiled((text) => client.inTurn(text, variables), document);
  }
}
