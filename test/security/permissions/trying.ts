import type { Client } from '../../support/harness/client';
import { questionsAbout, requestsAbout, type Request } from './requests';
import type { Named } from './samples';

interface Refusal {
  readonly code: string;
  readonly path?: string | null;
}

/** The refusals that say who somebody is not, whatever else is wrong: the booking, the reading and the dispute are there, for who may see them. */
const isForOthers = ({ code, path }: Refusal): boolean =>
  /^(NOT_PERMITTED|NO_MANDATE|CDA_IS_IMPARTIAL|ASSOCIATION_UNKNOWN)$/.test(code) ||
  (code === 'NOT_FOUND' && /^(booking|dispute|reading)Id$/.test(path ?? ''));

/** Whatever somebody may ask for: questions that nothing is withheld of, and mutations that are not refused for who asks. */
export async function openTo(client: Client, named: Named, key: string): Promise<ReadonlySet<string>> {
  const open = [await questionsOpenTo(client, named)];
  const all = requestsAbout(named, key);
  // People who sign themselves out can ask nothing afterwards.
  const isLast = ({ name }: Request): boolean => name === 'signOutEverywhere';
  for (const requests of [...all.map((some) => some.filter((one) => !isLast(one))), all.flat().filter(isLast)])
    open.push((await Promise.all(requests.map((request) => taken(client, request)))).flat());
  return new Set(open.flat());
}

/** The questions of which nothing is withheld: about one member, or about everything. */
export async function questionsOpenTo(client: Client, named: Named): Promise<string[]> {
  const documents = [...new Set([true, false].flatMap((ofMember) => questionsAbout(named, ofMember)))];
  const open: string[] = [];
  for (const document of documents) open.push(...(await answers(client, document)));
  return [...new Set(open)];
}

async function answers(client: Client, document: string): Promise<string[]> {
  const { body } = await client.inTurn(document);
  if (!body.data) throw new Error(`samples.ts has nothing that fits a question: ${JSON.stringify(body.errors[0])}`);
  const problems: { path: string[] }[] = [...(body.errors ?? []), ...(body.extensions?.withheld ?? [])];
  return Object.keys(body.data).filter((name) => !problems.some(({ path }) => path[0] === name));
}

async function taken(client: Client, { name, query, variables }: Request): Promise<string[]> {
  const { body } = await client.inTurn(query, variables);
  const refusals: Refusal[] =
    body.data?.[name].userErrors ?? body.errors.map((error: { extensions: object }) => error.extensions);
  if (refusals.some(({ code }) => code === 'INVALID_INPUT' || (body.errors && code !== 'ASSOCIATION_UNKNOWN')))
    throw new Error(`samples.ts may have nothing that fits ${name}: ${JSON.stringify(body)}`);
  return refusals.some(isForOthers) ? [] : [name];
}
