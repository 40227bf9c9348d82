// Sends the forms of an association's pages to the API.
import type { Refusal, Sent, Server } from '@jointly/console-contract';
import { namesNothing } from '../address/refused-argument';
import { unclear } from '../texts/typed';
import { takesPart, type MemberVisit } from '../visit';
import { runChecks } from './checks';
import type { DeclaredForms, FormDeclaration } from './define-form';
import { parsedField, readText } from './form-text';
import { askQuestions, type Question } from './questions';
import { readerFor } from './reader';
import { splitIntoRequests, toForm } from './requests';
import { findRowPrefix } from './rows';

/** What sending a form needs beside the form. */
export interface Sender {
  readonly server: Server;
  readonly member: MemberVisit;
  readonly forms: DeclaredForms;
  /** The question whether the form was sent before. */
  readonly aboutRepeat?: readonly Question[];
}

/**
 * Returns the declaration of the mutation that the form names in its field `do`, or undefined if it is not allowed.
 * A person without a role, a mandate or another task in the association can only sign out.
 */
export function findDeclaration(
  { member, forms }: Omit<Sender, 'server'>,
  form: FormData,
): FormDeclaration | undefined {
  const name = readText(form, 'do');
  return takesPart(member) || name === 'signOutEverywhere' ? forms.get(name) : undefined;
}

export interface Outcome extends Pick<Sent, 'awaitsApproval' | 'waitingIds' | 'waitingKinds'> {
  /** Empty if everything was done. */
  readonly reasons: readonly Refusal[];
  /** The secret of a key that the form created. It is shown only once. */
  readonly secret?: string;
  readonly hasCreated?: boolean;
  /** The mutations of the requests that were carried out, even if others were refused. */
  readonly savedMutations?: readonly string[];
}

/** Returns the checked form, or the reasons not to send it yet. */
async function checkAndAsk(
  { member, aboutRepeat }: Sender,
  form: FormData,
  declaration: FormDeclaration,
): Promise<FormData | Refusal[]> {
  try {
    const checkedForm = await runChecks(declaration, form, member);
    if (!(checkedForm instanceof FormData)) return [checkedForm];
    const questions = await askQuestions(declaration, form, member, aboutRepeat);
    if (questions.length > 0) return questions;
    const preparedForm = (await declaration.prepare?.(checkedForm, member)) ?? checkedForm;
    return preparedForm instanceof FormData ? preparedForm : [preparedForm];
  } catch (error) {
    // Checks and questions look up the form's ids before the mutation has validated them.
    if (namesNothing(error, [])) return [unclear('FORM_INCOMPLETE', {})];
    throw error;
  }
}

/**
 * Runs the form's checks and questions, and then sends the form to the API. A form with rows can become several
 * requests. A refused request does not stop the others.
 */
export async function sendForm(sender: Sender, form: FormData, declaration: FormDeclaration): Promise<Outcome> {
  const { server, member } = sender;
  const checkedForm = await checkAndAsk(sender, form, declaration);
  const isRefused = !(checkedForm instanceof FormData);
  if (isRefused) return { reasons: checkedForm };
  const reasons: Refusal[] = [];
  const savedMutations: string[] = [];
  let awaitsApproval: NonNullable<Sent['awaitsApproval']> = false;
  let hasCreated = false;
  const waitingIds: string[] = [];
  const waitingKinds: string[] = [];
  for (const request of splitIntoRequests(checkedForm)) {
    // A row can name a mutation of its own, which is sent in place of the form's mutation.
    const { mutation } = findDeclaration(sender, request) ?? declaration;
    const result = await server.act(mutation, request, readerFor(member.format));
    // Of several requests, a certain `true` outweighs `'unknown'`.
    if (result.awaitsApproval && awaitsApproval !== true) awaitsApproval = result.awaitsApproval;
    if (result.secret) return { reasons, awaitsApproval, secret: result.secret };
    if (result.refused.length === 0) savedMutations.push(mutation);
    const hasAdded = result.refused.length === 0 && declaration.addsToTotal?.(request) === true;
    hasCreated ||= hasAdded || Boolean(result.createdId);
    waitingIds.push(...(result.waitingIds ?? []));
    waitingKinds.push(...(result.waitingKinds ?? []));
    completeNextPage(form, result);
    // A form that was not split is its own request, and names a row only by the row's own field `about`.
    const isWholeForm = request === checkedForm;
    for (const reason of result.refused)
      reasons.push({ ...reason, about: isWholeForm ? readRowAbout(request, reason) : nameRow(request, reason) });
  }
  const isFullyDone = reasons.length === 0 && !awaitsApproval;
  const sendsFollowUp = isFullyDone && form.has('followUp');
  if (!sendsFollowUp) return { reasons, awaitsApproval, waitingIds, waitingKinds, hasCreated, savedMutations };
  const followUpOutcome = await sendFollowUp({ ...sender, aboutRepeat: [] }, form);
  return { ...followUpOutcome, hasCreated };
}

/**
 * Sends the second mutation of a button such as "Save and close". The button puts that mutation's fields into the field
 * `followUp`, as JSON. The form itself is saved already. So a refusal of the follow-up is not returned, but becomes the
 * notice on the next page (`notice.done`).
 */
async function sendFollowUp(sender: Sender, form: FormData): Promise<Outcome> {
  const { t, format } = sender.member;
  const fields = Object.entries(parsedField(form.get('followUp')));
  const followUpForm = toForm(fields.map(([name, value]) => [name, String(value)]));
  followUpForm.set('idempotencyKey', `${readText(form, 'idempotencyKey')}-next`);
  const declaration = findDeclaration(sender, followUpForm);
  const result: Outcome = declaration ? await sendForm(sender, followUpForm, declaration) : { reasons: [] };
  const refusalText = result.reasons.map((reason) => format.refusal(reason)).join(' ');
  if (refusalText) {
    form.set('notice.done', t('frame.followUpRefused', { why: refusalText }));
  } else {
    // The follow-up decides which page comes next, and what it says.
    for (const name of ['do', 'then', 'notice.done'])
      if (followUpForm.has(name)) form.set(name, readText(followUpForm, name));
  }
  return { ...result, reasons: [] };
}

/**
 * Fills the API's result into the form. The field `then` is the address of the next page. In `then` and `followUp`, the
 * id of what was created replaces `{id}`. After the import of a list, an address with parameters also gets the numbers
 * of added and changed members.
 */
function completeNextPage(form: FormData, { createdId, listed: importCounts }: Sent): void {
  for (const name of ['then', 'followUp'])
    if (createdId && form.has(name)) form.set(name, readText(form, name).replace('{id}', createdId));
  const nextAddress = readText(form, 'then');
  const hasParameters = nextAddress.includes('?');
  if (importCounts && hasParameters) form.set('then', `${nextAddress}&${new URLSearchParams(importCounts as never)}`);
}

const readRowAbout = (request: FormData, { path }: Refusal): string | undefined =>
  readText(request, `${findRowPrefix(path ?? '') ?? '.'}about`) || undefined;

/** What a refused row is about: the field `about` if there is one, or else the row's reference or name. */
function nameRow(request: FormData, { path }: Refusal): string | undefined {
  // The row of the path `payments.3.amount` is `payments.3`.
  const row = /^\w+\.\d+/.exec(path ?? '')?.[0] ?? '';
  const about =
    request.get('about') ??
    request.get(`${row}.about`) ??
    request.get(`${row}.reference`) ??
    request.get(`${row}.name`);
  return (about as string | null) ?? undefined;
}
