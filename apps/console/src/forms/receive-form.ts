// What happens to a form between the browser and the API.
import { isEqual, unionWith } from 'es-toolkit';
import { unclear } from '../texts/typed';
import { keepOthersChanges, type Compared, type RenderPage } from './changed-meanwhile';
import type { FormDeclaration } from './define-form';
import { firstValuesField, subjectField } from './first-values';
import { readText } from './form-text';
import { checkPremises, premisesField } from './premises';
import { refuse } from './refuse';
import { answerOnce } from './resent';
import { findDeclaration, sendForm, type Outcome, type Sender } from './send-form';
import { askAboutRepeat, identifySending, readSentBefore, writeSentCookie } from './sent-before';
import { fieldsAfter, toForm } from './requests';

export interface Received extends Outcome, Compared {
  /** The cookie that remembers this form, so that a repeat is noticed. It is set if the form created something. */
  readonly cookie?: string | undefined;
}

/**
 * Carries out the mutation that the form names in its field `do`. Before that, it merges in what other people changed
 * while the form was open, and checks whether the same form was sent before.
 *
 * Returns undefined if the form names no declared mutation, or if it was sent with the button `ask`, which only asks
 * for a price.
 */
export async function receiveForm(
  sender: Sender,
  request: Request,
  sentForm: FormData,
  render: RenderPage,
): Promise<Received | undefined> {
  const { member } = sender;
  if (sentForm.get('ask') === 'aside') return sendAside(sender, sentForm);
  const declaration = sentForm.has('ask') ? undefined : findDeclaration(sender, sentForm);
  if (!declaration) return undefined;
  // The server keeps the attachments of a refused form for a while. `lostFiles` names a field whose files are gone.
  if (sentForm.has('lostFiles'))
    return { form: sentForm, reasons: [refuse('ATTACHMENT_LOST', readText(sentForm, 'lostFiles'))] };
  return answerOnce(sentForm, member, () => mergeAndSend(sender, declaration, request, sentForm, render));
}

/**
 * Sends only the fields that begin with `aside.`, as a form of their own. This adds a missing choice, such as a supplier.
 * The form around them is not saved, and is shown again as it was typed.
 */
async function sendAside(sender: Sender, form: FormData): Promise<Received | undefined> {
  const aside = toForm(fieldsAfter('aside.', form));
  const key = readText(form, 'idempotencyKey');
  aside.set('idempotencyKey', key && `${key}-aside`);
  const declaration = findDeclaration(sender, aside);
  if (!declaration) return undefined;
  const { reasons } = await sendForm(sender, aside, declaration);
  if (reasons.length === 0) return undefined;
  return { form, reasons: reasons.map((reason) => ({ ...reason, path: reason.path ? `aside.${reason.path}` : null })) };
}

async function mergeAndSend(
  sender: Sender,
  declaration: FormDeclaration,
  request: Request,
  sentForm: FormData,
  render: RenderPage,
): Promise<Received> {
  const { member } = sender;
  const comparison = declaration.merge
    ? await declaration.merge(sentForm, member)
    : await keepOthersChanges(sentForm, member, render, declaration.isOfferedWhileAllowed);
  // A premise is something that the person relied on without typing it, such as the amount on a button.
  const reasons = unionWith(comparison.reasons, await checkPremises(sentForm, member, render), isEqual);
  // Both comparisons need the current values. `areIncomplete` means that a read model has stopped and gives old ones. A
  // change by somebody else could then go unnoticed, so a form that was compared is refused.
  const wasCompared =
    declaration.merge ?? [firstValuesField, subjectField, premisesField].some((name) => sentForm.has(name));
  if (wasCompared && member.answers?.areIncomplete)
    return { form: sentForm, reasons: [unclear('VALUES_OUTDATED', {})] };
  if (reasons.length > 0) return { ...comparison, reasons };
  const { form } = comparison;
  const sending = identifySending(form, member);
  const earlierSendings = readSentBefore(request);
  const outcome = await sendForm(
    { ...sender, aboutRepeat: askAboutRepeat(sending, earlierSendings) },
    form,
    declaration,
  );
  const cookie = outcome.hasCreated ? writeSentCookie(member, [...earlierSendings, sending]) : undefined;
  const reworded = outcome.reasons.map((reason) => declaration.reword?.(reason, form) ?? reason);
  return { ...comparison, ...outcome, reasons: reworded, cookie };
}
