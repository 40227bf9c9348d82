// The due date of an invoice, a loan or another entry that also has a date of its own.
import type { Visit } from '../visit';
import { readFirstValues } from './first-values';
import { readText } from './form-text';
import { question, type Question } from './questions';
import { toForm } from './requests';

const dueField = 'dueAt.end';
const dateFields = ['invoicedAt.start', 'paidAt.start', 'datedAt.start', 'occurredAt.start'];

/** Where forms have a due date: outside of rows, or in their only payment. */
const prefixes = ['', 'payments.0.'];

const isUnchanged = (form: FormData, fieldName: string): boolean =>
  readFirstValues(form).some(({ name, value }) => name === fieldName && value === form.get(name));

/** Asks about a due date before the entry's date. A correction that changes neither date gets no question. */
export const askAboutDueDate = (form: FormData, { format }: Visit): Question[] =>
  prefixes.flatMap((prefix) => {
    const dueName = prefix + dueField;
    const dateName = dateFields.map((name) => prefix + name).find((name) => form.has(name));
    if (!dateName || !form.get(dueName)) return [];
    if (isUnchanged(form, dateName) && isUnchanged(form, dueName)) return [];
    const [due, dated] = [dueName, dateName].map((name) => format.moment(readText(form, name), 'start'));
    // An unreadable day needs no question, since it is refused.
    if (typeof due !== 'string' || typeof dated !== 'string' || due >= dated) return [];
    const days = { due: format.dayAndYear(due), day: format.dayAndYear(dated) };
    return [question('DUE_BEFORE_DATE', `${due}:${dated}`, days, dueName)];
  });

/** Leaves an unchanged due date out of a correction, so that the recorded time of day stays. */
export const keepRecordedDueDate = (form: FormData): FormData =>
  isUnchanged(form, dueField) ? toForm([...form].filter(([name]) => name !== dueField)) : form;
