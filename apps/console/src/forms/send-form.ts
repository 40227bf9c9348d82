// Sends the forms of an association's pages to the API.
import type { Refusal, Sent, Server } from '@jointly/console-contract';
import { hasForm, type Mutation } from '../api/mutations';
import { takesPart, type MemberVisit } from '../visit';
import { runChecks } from './checks';
import { parsedField, readText } from './form-text';
import { findOpenQuestions } from './questions';
import { readerFor } from './reader';
import { splitIntoRequests, toForm } from './requests';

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
  const questions = await findOpenQuestions(mutation, form, member);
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
  if (reasons.length > 0 || awaitsApproval || !form.has('followUp')) return { reasons, awaitsApproval };
  return sendFollowUp(server, member, form);
}

/** Takes the step of a `FollowUpButton`. The form itself is saved, so nothing is refused any more. */
async function sendFollowUp(server: Server, member: MemberVisit, form: FormData): Promise<Outcome> {
  const { t, format } = member;
  const next = toForm(Object.entries(parsedField(form.get('followUp'))).map(([name, value]) => [name, String(value)]));
  next.set('idempotencyKey', `${readText(form, 'idempotencyKey')}-next`);
  const mutation = findMutation(member, next);
  const sent: Outcome = mutation ? await sendForm(server, member, next, mutation) : { reasons: [] };
  const why = sent.reasons.map((reason) => format.withMoments(t.refusal(reason))).join(' ');
  if (why) form.set('notice.done', t('frame.followUpRefused', { why }));
  else for (const name of ['do', 'then', 'notice.done']) if (next.has(name)) form.set(name, readText(next, name));
  return { ...sent, reasons: [] };
}

/** Puts the id of what was created into the fields `then` and `followUp`. A page with parameters also gets the counts of a list. */
function completeNextPage(form: FormData, { createdId, listed }: Sent): void {
  for (const name of ['then', 'followUp'])
    if (createdId && form.has(name)) form.set(name, readText(form, name).replace('{id}', createdId));
  const then = readText(form, 'then');
  if (listed && then.includes('?')) form.set('then', `${then}&${new URLSearchParams(listed as never)}`);
}

/** What a refused row is about: the field `about` if there is one, or else the row's reference or name. */
function nameRow(request: FormData, { path }: Refusal): string | undefined {
  const row = /^\w+\.\d+/.exec(path ?? '')?.[0] ?? '';
  const about = request.get('about') ?? request.get(`${row}.reference`) ?? request.get(`${row}.name`);
  return (about as string | null) ?? undefined;
}
