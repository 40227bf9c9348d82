// Sends the forms of an association's pages to the API.
import type { Refusal, Sent, Server } from '@jointly/console-contract';
import { takesPart, type MemberVisit } from '../visit';
import { runChecks } from './checks';
import type { DeclaredForms, FormDeclaration } from './define-form';
import { parsedField, readText } from './form-text';
import { askQuestions, type Question } from './questions';
import { readerFor } from './reader';
import { splitIntoRequests, toForm } from './requests';

/** What sending a form needs beside the form. */
export interface Sender {
  readonly server: Server;
  readonly member: MemberVisit;
  readonly forms: DeclaredForms;
  /** The question whether the form was sent before. */
  readonly aboutRepeat?: readonly Question[];
}

/** The declaration of the mutation in the field `do`, if it has one. People without a role can only sign out. */
export function findDeclaration(
  { member, forms }: Omit<Sender, 'server'>,
  form: FormData,
): FormDeclaration | undefined {
  const name = readText(form, 'do');
  return takesPart(member) || name === 'signOutEverywhere' ? forms.get(name) : undefined;
}

export interface Outcome extends Pick<Sent, 'awaitsApproval'> {
  /** Empty if everything was done. */
  readonly reasons: readonly Refusal[];
  readonly secret?: string;
  readonly hasCreated?: boolean;
}

/** Runs the form's checks, and sends the form to the API, or the rows that were chosen in it. */
export async function sendForm(sender: Sender, form: FormData, declaration: FormDeclaration): Promise<Outcome> {
  const { server, member } = sender;
  const checked = await runChecks(declaration, form, member);
  if (!(checked instanceof FormData)) return { reasons: [checked] };
  const questions = await askQuestions(declaration, form, member, sender.aboutRepeat);
  if (questions.length > 0) return { reasons: questions };
  const reasons: Refusal[] = [];
  let awaitsApproval: NonNullable<Sent['awaitsApproval']> = false;
  let hasCreated = false;
  for (const request of splitIntoRequests(checked)) {
    // A row can have a mutation of its own, which stands before that of the form.
    const { mutation } = findDeclaration(sender, request) ?? declaration;
    const sent = await server.act(mutation, request, readerFor(member.format));
    // Of several requests, a certain `true` outweighs `'unknown'`.
    if (sent.awaitsApproval && awaitsApproval !== true) awaitsApproval = sent.awaitsApproval;
    if (sent.secret) return { reasons, awaitsApproval, secret: sent.secret };
    hasCreated ||= Boolean(sent.createdId);
    completeNextPage(form, sent);
    // A form that was not split is its own request, and its refusals need not name a row.
    for (const reason of sent.refused)
      reasons.push({ ...reason, about: request === checked ? undefined : nameRow(request, reason) });
  }
  if (reasons.length > 0 || awaitsApproval || !form.has('followUp')) return { reasons, awaitsApproval, hasCreated };
  return { ...(await sendFollowUp({ ...sender, aboutRepeat: [] }, form)), hasCreated };
}

/** Takes the step of a `FollowUpButton`. The form itself is saved, so nothing is refused any more. */
async function sendFollowUp(sender: Sender, form: FormData): Promise<Outcome> {
  const { t, format } = sender.member;
  const fields = Object.entries(parsedField(form.get('followUp')));
  const next = toForm(fields.map(([name, value]) => [name, String(value)]));
  next.set('idempotencyKey', `${readText(form, 'idempotencyKey')}-next`);
  const declaration = findDeclaration(sender, next);
  const sent: Outcome = declaration ? await sendForm(sender, next, declaration) : { reasons: [] };
  const refusalText = sent.reasons.map((reason) => format.refusal(reason)).join(' ');
  if (refusalText) {
    form.set('notice.done', t('frame.followUpRefused', { why: refusalText }));
  } else {
    // The follow-up decides which page comes next, and what it says.
    for (const name of ['do', 'then', 'notice.done']) if (next.has(name)) form.set(name, readText(next, name));
  }
  return { ...sent, reasons: [] };
}

/**
 * Puts the id of what was created into the fields `then` and `followUp`. If the next page's address has parameters, it
 * also gets the numbers of members that an imported list added and changed.
 */
function completeNextPage(form: FormData, { createdId, listed }: Sent): void {
  for (const name of ['then', 'followUp'])
    if (createdId && form.has(name)) form.set(name, readText(form, name).replace('{id}', createdId));
  const then = readText(form, 'then');
  if (listed && then.includes('?')) form.set('then', `${then}&${new URLSearchParams(listed as never)}`);
}

/** What a refused row is about: the field `about` if there is one, or else the row's reference or name. */
function nameRow(request: FormData, { path }: Refusal): string | undefined {
  // The row of the path `payments.3.amount` is `payments.3`.
  const row = /^\w+\.\d+/.exec(path ?? '')?.[0] ?? '';
  const about = request.get('about') ?? request.get(`${row}.reference`) ?? request.get(`${row}.name`);
  return (about as string | null) ?? undefined;
}
