// Asks before a form creates the same thing twice, as after going back and sending it again. A cookie remembers the
// last forms that created something.
import { hash } from 'node:crypto';
import { readCookie } from '../cookies/cookies';
import type { MemberVisit } from '../visit';
import { readText } from './form-text';
import { question, type Question } from './questions';

const mostRemembered = 8;
const secondsRemembered = 3_600;

/** Matches the fields that are ignored in the comparison, because they can differ although the same was entered. */
const ignoredFields =
  /^(idempotencyKey|agreed|asked|expected|firstValues|firstLines|premises|subjectField|then|followUp|notice\..*|keptFiles\..*)$/;

export const shortHash = (value: unknown): string => hash('sha256', JSON.stringify(value), 'hex').slice(0, 12);

/** Identifies one submission of a form. */
export interface Sending {
  /** A hash of the person and of what they entered. */
  readonly entry: string;
  /** A hash of the form's idempotency key. */
  readonly key: string;
}

export function identifySending(form: FormData, { who }: MemberVisit): Sending {
  const fields = [...form].filter(([name]) => !ignoredFields.test(name));
  const values = fields.map(([name, value]) => [name, typeof value === 'string' ? value : value.size]);
  return { entry: shortHash([who.me?.person?.id, values]), key: shortHash(readText(form, 'idempotencyKey')) };
}

export function readSentBefore({ headers }: Request): Sending[] {
  // The cookie has `<entry>-<key>` for each sending, and each hash has twelve characters.
  const rememberedTexts = readCookie(headers, 'sent')?.match(/\w{12}-\w{12}/g) ?? [];
  return rememberedTexts.map((text) => ({ entry: text.slice(0, 12), key: text.slice(13) }));
}

/**
 * Returns a question if the person has entered the same before. There is no question if the idempotency key is the
 * same too. That is a retry, which the API records only once.
 */
export function askAboutRepeat({ entry, key }: Sending, sentBefore: readonly Sending[]): Question[] {
  const withSameEntry = sentBefore.filter((earlier) => earlier.entry === entry);
  const isRepeated = withSameEntry.length > 0 && withSameEntry.every((earlier) => earlier.key !== key);
  return isRepeated ? [question('REPEATED_FORM', entry, {})] : [];
}

export function writeSentCookie({ address }: MemberVisit, sendings: readonly Sending[]): string {
  const value = sendings.slice(-mostRemembered).map(({ entry, key }) => `${entry}-${key}`);
  const path = address.pathname.split('/')[1];
  return `sent=${value.join('.')}; Path=/${path}; Max-Age=${secondsRemembered}; HttpOnly; SameSite=Lax`;
}

/** Whether the person has confirmed that the repeated form is meant as a second entry. */
export const wantsSecondOne = (form: FormData): boolean =>
  form.getAll('agreed').some((answer) => typeof answer === 'string' && answer.startsWith('REPEATED_FORM '));
