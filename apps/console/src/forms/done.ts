// Carries the sentence about what a form did to the next page. It travels in a cookie, so that no link can contain it.
import type { Sent } from '@jointly/console-contract';
import { readText } from './form-text';
import type { MemberVisit, Visit } from '../visit';
import { readCookie, withCookie } from '../cookies/cookies';

/** Browsers drop cookies of more than 4 KB, and a letter can take nine bytes there. */
const mostLetters = 400;

const cookie = ({ address }: Visit, text: string, seconds = 60) =>
  `done=${Buffer.from(text).toString('base64url')}; Path=/${address.pathname.split('/')[1]}; Max-Age=${seconds}; HttpOnly; SameSite=Lax`;

/** The header for the answer to a form that was carried out. */
export function sayingDone(visit: MemberVisit, form: FormData, awaitsApproval: Sent['awaitsApproval']): HeadersInit {
  const { t } = visit;
  const mutation = readText(form, 'do');
  const waiting = awaitsApproval && awaitsApproval !== 'unknown' && t.optional(`done.waiting.${mutation}`);
  const happened = waiting || readText(form, 'notice.done') || (t.optional(`done.${mutation}`) ?? t('frame.saved'));
  const approval = awaitsApproval === 'unknown' ? t('frame.mayAwaitApproval') : t('frame.awaitsApproval');
  // The answer to a decision lists the proposals that it decided on, which may still wait for further votes.
  const isWaiting = awaitsApproval && mutation !== 'decide' && !form.has('notice.saysWhoApproves');
  const text = [
    happened.slice(0, mostLetters),
    awaitsApproval === 'nobody' ? t('frame.noApprover') : isWaiting && approval,
  ]
    .filter(Boolean)
    .join(' ');
  return { 'set-cookie': cookie(visit, text) };
}

export function readDone({ headers }: Request): string | undefined {
  const value = readCookie(headers, 'done');
  return value && Buffer.from(value, 'base64url').toString();
}

/** Deletes the cookie, so that the sentence is shown only once. */
export const forgettingDone = (visit: Visit, page: Response): Response =>
  visit.done ? withCookie(page, cookie(visit, '', 0)) : page;

/** Sets the cookie again on the waiting page, so that the sentence is still there when the real page can be shown. */
export const keepingDone = (visit: Visit, page: Response): Response =>
  visit.done ? withCookie(page, cookie(visit, visit.done)) : page;
