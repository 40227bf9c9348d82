// After a form is saved, the next page shows a sentence such as "Saved." The cookie `done` carries that sentence. It is
// not in the address, because anybody could then write a link that shows a false sentence.
// A form's field `do` names its mutation.
import type { Sent } from '@jointly/console-contract';
import { readText } from './form-text';
import type { MemberVisit, Visit } from '../visit';
import { readCookie, withCookie } from '../cookies/cookies';

/** Browsers drop cookies of more than 4 KB, and a letter can take nine bytes there. */
const mostLetters = 400;
const mostLettersOfNames = 300;

/** Writes the value of the header `set-cookie`. The cookie is valid only for the pages of this association. */
function writeCookie({ address }: Visit, text: string, seconds = 60): string {
  const value = Buffer.from(text).toString('base64url');
  const association = address.pathname.split('/')[1];
  return `done=${value}; Path=/${association}; Max-Age=${seconds}; HttpOnly; SameSite=Lax`;
}

/** Whether a second person has to approve. It is `unknown` if that is not known yet, and `nobody` if nobody could. */
type AwaitsApproval = Sent['awaitsApproval'];

type Waiting = Pick<Sent, 'awaitsApproval' | 'waitingKinds'>;

/** These proposals hold back the effect that a form's usual text announces. CHANGE and WORD hold a whole command. */
const kindsThatHoldBack = new Set(['CHANGE', 'INVOICE', 'ROLE', 'VOTE_COUNT', 'WORD']);

/** Says what happened. The most specific text that exists is used, and "Saved." is the last resort. */
function describeOutcome({ t }: MemberVisit, form: FormData, { awaitsApproval, waitingKinds = [] }: Waiting): string {
  const mutation = readText(form, 'do');
  if (awaitsApproval && awaitsApproval !== 'unknown') {
    const waitingText = readText(form, 'notice.waiting') || t.optional(`done.waiting.${mutation}`);
    if (waitingText) return waitingText;
  }
  if (waitingKinds.some((kind) => kindsThatHoldBack.has(kind))) return t('frame.saved');
  const textOfForm = readText(form, 'notice.done');
  if (textOfForm) return textOfForm;
  return t.optional(`done.${mutation}`) ?? t('frame.saved');
}

/** Says that a second person has to approve. Returns undefined if there is no need to say so. */
function describeApproval({ t }: MemberVisit, form: FormData, awaitsApproval: AwaitsApproval): string | undefined {
  if (!awaitsApproval) return undefined;
  if (awaitsApproval === 'nobody') return t('frame.noApprover');
  // The answer to a decision lists the proposals that it decided on, which may still wait for further votes.
  if (readText(form, 'do') === 'decide' || form.has('notice.saysWhoApproves')) return undefined;
  return awaitsApproval === 'unknown' ? t('frame.mayAwaitApproval') : t('frame.awaitsApproval');
}

/** The rows of one form can wait for different people. */
function describeWhomToAsk({ t }: MemberVisit, form: FormData, approvers: readonly string[]): string {
  const firstKey = readText(form, 'do') === 'decide' ? 'frame.askFurtherApprover' : 'frame.askApprover';
  const sentences = approvers.map((names, index) => t(index === 0 ? firstKey : 'frame.askForOtherRows', { names }));
  return sentences.join(' ').slice(0, mostLettersOfNames);
}

/** Builds the header that sets the cookie, for the answer to a form that was carried out. */
export function buildDoneHeader(
  visit: MemberVisit,
  form: FormData,
  waiting: Waiting,
  approvers: readonly string[] = [],
): HeadersInit {
  const { awaitsApproval } = waiting;
  const outcome = describeOutcome(visit, form, waiting).slice(0, mostLetters);
  const approval = describeApproval(visit, form, awaitsApproval);
  const namesApprovers = awaitsApproval === true && !form.has('notice.saysWhoApproves');
  const request = namesApprovers && describeWhomToAsk(visit, form, approvers);
  const text = [outcome, approval, request].filter(Boolean).join(' ');
  return { 'set-cookie': writeCookie(visit, text) };
}

export function readDone({ headers }: Request): string | undefined {
  const value = readCookie(headers, 'done');
  return value && Buffer.from(value, 'base64url').toString();
}

/** Deletes the cookie, so that the sentence is shown only once. A redirect leaves it for the page that follows. */
export const clearDoneCookie = (visit: Visit, page: Response): Response =>
  visit.done && !page.headers.has('location') ? withCookie(page, writeCookie(visit, '', 0)) : page;

/**
 * Sets the cookie again. It is for the page that asks the person to wait while the real page is not available. The
 * sentence is then still there when the real page can be shown.
 */
export const renewDoneCookie = (visit: Visit, page: Response): Response =>
  visit.done ? withCookie(page, writeCookie(visit, visit.done)) : page;
