// Sends the forms of an association's pages to the API.
import type { Refusal, Sent, Server } from '@jointly/console-contract';
import { hasForm, type Mutation } from '../api/mutations';
import { takesPart, type MemberVisit } from '../visit';
import { runChecks } from './checks';
import { questionsAboutFigures } from './far-off';
import { readText } from './form-text';
import { readerFor } from './reader';
import { splitIntoRequests } from './requests';

/** The mutation in the field `do`, if browsers may send it. People without a role can only sign out. */
export function findMutation(member: MemberVisit, form: FormData): Mutation | undefined {
  const name = readText(form, 'do');
  return hasForm(name) && (takesPart(member) || name === 'signOutEverywhere') ? name : undefined;
}

interface Outcome extends Pick<Sent, 'awaitsApproval'> {
  /** Empty if everything was done. */
  readonly reasons: readonly Refusal[];
  readonly secret?: string;
}

/** Runs the form's checks, and sends the form to the API, or the rows that were chosen in it. */
export async function sendForm(
  server: Server,
  member: MemberVisit,
  form: FormData,
  mutation: Mutation,
): Promise<Outcome> {
  const checked = await runChecks(mutation, form, member);
  if (!(checked instanceof FormData)) return { reasons: [checked] };
  const questions = questionsAboutFigures(form, member.format);
  if (questions.length > 0) return { reasons: questions };
  const reasons: Refusal[] = [];
  let awaitsApproval: NonNullable<Sent['awaitsApproval']> = false;
  for (const request of splitIntoRequests(checked)) {
    // A row can have a mutation of its own, which stands before that of the form.
    const sent = await server.act(findMutation(member, request) ?? mutation, request, readerFor(member.format));
    // Of several requests, a certain `true` outweighs `'unknown'`.
    if (sent.awaitsApproval && awaitsApproval !== true) awaitsApproval = sent.awaitsApproval;
    if (sent.secret) return { reasons, awaitsApproval, secret: sent.secret };
    completeNextPage(form, sent);
    // A form that was not split is its own request, and its refusals need not name a row.
    for (const reason of sent.refused)
      reasons.push({ ...reason, about: request === checked ? undefined : nameRow(request, reason) });
  }
  return { reasons, awaitsApproval };
}

/** Puts the id of what was created into the field `then`. A page with parameters also gets the counts of a list. */
function completeNextPage(form: FormData, { createdId, listed }: Sent): void {
  if (createdId) form.set('then', readText(form, 'then').replace('{id}', createdId));
  const then = readText(form, 'then');
  if (listed && then.includes('?')) form.set('then', `${then}&${new URLSearchParams(listed as never)}`);
}

/** What a refused row is about: the field `about` if there is one, or else the row's reference or name. */
function nameRow(request: FormData, { path }: Refusal): string | undefined {
  const row = /^\w+\.\d+/.exec(path ?? '')?.[0] ?? '';
  const about = request.get('about') ?? request.get(`${row}.reference`) ?? request.get(`${row}.name`);
  return (about as string | null) ?? undefined;
}
