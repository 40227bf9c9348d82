// Sends the forms of an association's pages to the API.
import type { Refusal, Sent, Server } from '@jointly/console-contract';
import { declaredCommands } from './api/declared';
import { mutations, type Mutation } from './api/mutations';
import { textIn } from './form-text';
import { questionAboutDate } from './pages/money/payments/late-entry';
import { questionAboutAmount } from './pages/money/payments/owed';
import { requestsIn } from './rows';
import type { Formatter } from './texts/formatter';
import { takesPart, type MemberVisit } from './visit';

/** People without a role can still sign out. */
export const mutationsFor = (member: MemberVisit): readonly Mutation[] =>
  takesPart(member) ? [...mutations, ...declaredCommands] : ['signOutEverywhere'];

/**
 * Sends a form to the API, or the rows that were chosen in it. `reasons` is empty if everything was done.
 * A next page with parameters also gets the numbers of members that a list added and changed.
 */
export async function sendForm(
  server: Server,
  member: MemberVisit,
  form: FormData,
  mutation: Mutation,
): Promise<Pick<Sent, 'awaitsApproval'> & { readonly reasons: readonly Refusal[]; readonly secret?: string }> {
  const { format } = member;
  const refusal =
    changedQuantity(form, format) ?? questionAboutAmount(form, format) ?? (await questionAboutDate(member, form));
  if (refusal) return { reasons: [refusal], awaitsApproval: false };
  const reasons: Refusal[] = [];
  let awaitsApproval: NonNullable<Sent['awaitsApproval']> = false;
  for (const one of requestsIn(form)) {
    // A row can have a mutation of its own, which stands before that of the form.
    const ownMutation = mutationsFor(member).find((known) => known === one.get('do')) ?? mutation;
    const { refused, listed, ...sent } = await server.act(ownMutation, one, format.reading);
    if (sent.awaitsApproval && awaitsApproval !== true) awaitsApproval = sent.awaitsApproval;
    if (sent.secret) return { reasons, awaitsApproval, secret: sent.secret };
    if (sent.createdId) form.set('then', textIn(form, 'then').replace('{id}', sent.createdId));
    const then = form.get('then');
    if (listed && typeof then === 'string' && then.includes('?'))
      form.set('then', `${then}&${new URLSearchParams(listed as never)}`);
    reasons.push(...refused.map((reason) => ({ ...reason, about: one === form ? undefined : rowOf(one, reason) })));
  }
  return { reasons, awaitsApproval };
}

/**
 * A button can name a quantity, which is in "said.quantity.value". If the field contains another quantity by then, or
 * an unclear one, the form is refused.
 */
function changedQuantity(form: FormData, format: Formatter): Refusal | undefined {
  for (const name of form.keys()) {
    const [, field] = /^said\.(.*)$/.exec(name) ?? [];
    if (field === undefined) continue;
    const asked = { unit: textIn(form, field.replace(/\w+$/, 'unit')) };
    const [fieldQuantity, buttonQuantity] = [field, name].map((one) => format.read(textIn(form, one), asked));
    if (typeof fieldQuantity === 'object') return fieldQuantity;
    // The page has its own text for this code.
    if (fieldQuantity !== buttonQuantity) return { code: 'CHANGED_SINCE', message: '' };
  }
  return undefined;
}

/** What a refused row is about: the field `about` if there is one, the bank's text, or the row's name. */
function rowOf(form: FormData, { path }: Refusal): string | undefined {
  const row = /^\w+\.\d+/.exec(path ?? '')?.[0] ?? '';
  const about = form.get('about') ?? form.get(`${row}.reference`) ?? form.get(`${row}.name`);
  return (about as string | null) ?? undefined;
}
