// What happens to a form between the browser and the API.
import { unclear } from '../texts/typed';
import { keepOthersChanges, type Compared, type RenderPage } from './changed-meanwhile';
import { readText } from './form-text';
import { findDeclaration, sendForm, type Outcome, type Sender } from './send-form';
import { askAboutRepeat, identifySending, readSentBefore, writeSentCookie } from './sent-before';

export interface Received extends Outcome, Compared {
  readonly cookie?: string | undefined;
}

/**
 * Sends the mutation in the field `do`. Undefined if there is none, or if the form was sent with the button `ask`, which
 * only asks for a price.
 */
export async function receiveForm(
  sender: Sender,
  request: Request,
  sent: FormData,
  render: RenderPage,
): Promise<Received | undefined> {
  const { member } = sender;
  const declaration = sent.has('ask') ? undefined : findDeclaration(sender, sent);
  if (!declaration) return undefined;
  if (sent.has('lostFiles'))
    return { form: sent, reasons: [{ ...unclear('ATTACHMENT_LOST', {}), path: readText(sent, 'lostFiles') }] };
  const compared = await keepOthersChanges(sent, member, render);
  if (compared.reasons.length > 0) return compared;
  const { form } = compared;
  const sending = identifySending(form, member);
  const sentBefore = readSentBefore(request);
  const outcome = await sendForm({ ...sender, aboutRepeat: askAboutRepeat(sending, sentBefore) }, form, declaration);
  const cookie = outcome.hasCreated ? writeSentCookie(member, [...sentBefore, sending]) : undefined;
  return { ...compared, ...outcome, cookie };
}
