// Tries every query and mutation as one person, to find out which of them that person may use.
import { getNamedType, isInputObjectType } from 'graphql';
import type { Client } from '../../support/harness/client';
import { questionsAbout, requestsAbout, schema, type Request } from './requests';
import type { Named } from './samples';

interface Refusal {
  readonly code: string;
  readonly path?: string | null;
}

/**
 * Whether a refusal is about the sender's rights, and not about the input. The things named below do
 * exist, so NOT_FOUND for them means that the sender may not see them.
 */
const isLackOfRights = ({ code, path }: Refusal): boolean =>
  /^(NOT_PERMITTED|NO_MANDATE|CDA_IS_IMPARTIAL|ASSOCIATION_UNKNOWN)$/.test(code) ||
  (code === 'NOT_FOUND' && /^(booking|dispute|reading|suggestion)Id$/.test(path ?? ''));

/**
 * Lists the queries that this person gets answered in full, and the mutations that are not refused for lack of rights.
 */
export async function openTo(client: Client, named: Named, key: string): Promise<ReadonlySet<string>> {
  const open = [await questionsOpenTo(client, named)];
  const [ordinary, erasures] = requestsAbout(named, key);
  // People who sign themselves out can ask nothing afterwards.
  const isLast = ({ name }: Request): boolean => name === 'signOutEverywhere';
  const batches = [ordinary.filter((request) => !isLast(request)), erasures, ordinary.filter(isLast)];
  for (const requests of batches)
    open.push((await Promise.all(requests.map((request) => tryMutation(client, request)))).flat());
  return new Set(open.flat());
}

/** Lists the queries that this person gets answered in full, either for one member or without that filter. */
export async function questionsOpenTo(client: Client, named: Named): Promise<string[]> {
  const documents = [...new Set([true, false].flatMap((ofMember) => questionsAbout(named, ofMember)))];
  const open: string[] = [];
  for (const document of documents) open.push(...(await listAnsweredQueries(client, document)));
  return [...new Set(open)];
}

async function listAnsweredQueries(client: Client, document: string): Promise<string[]> {
  const { body } = await client.inTurn(document);
  if (!body.data) throw new Error(`samples.ts has nothing that fits a question: ${JSON.stringify(body.errors[0])}`);
  const problems: { path: string[] }[] = [...(body.errors ?? []), ...(body.extensions?.withheld ?? [])];
  return Object.keys(body.data).filter((name) => !problems.some(({ path }) => path[0] === name));
}

/** Returns the mutation's name if the person may send it, and else an empty list. */
async function tryMutation(client: Client, { name, query, variables }: Request): Promise<string[]> {
  const { body } = await client.inTurn(query, variables);
  const refusals: Refusal[] =
    body.data?.[name].userErrors ?? body.errors.map((error: { extensions: object }) => error.extensions);
  if (refusals.some(({ code }) => code === 'INVALID_INPUT' || (body.errors && code !== 'ASSOCIATION_UNKNOWN')))
    throw new Error(`samples.ts may have nothing that fits ${name}: ${JSON.stringify(body)}`);
  for (const { path } of refusals) if (path) requireInputField(name, path);
  return refusals.some(isLackOfRights) ? [] : [name];
}

function requireInputField(mutation: string, path: string): void {
  let type = getNamedType(schema.getMutationType()!.getFields()[mutation]!.args[0]!.type);
  for (const name of path.replaceAll(/\.\d+/g, '').split('.')) {
    const field = isInputObjectType(type) && type.getFields()[name];
    if (!field) throw new Error(`A refusal of ${mutation} names ${path}, which its input does not have.`);
    type = getNamedType(field.type);
  }
}
