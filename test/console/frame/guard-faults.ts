// Checks that a form is guarded against concurrent edits. No check saves anything.
import type { Browsing } from '../../support/harness/sign-in';
import { fieldsIn, type Element } from '../driver/dom';

type FirstValue = [name: string, kind: string, value: string | null];

export const readField = (form: Element, name: string): string | undefined =>
  fieldsIn(form).find((field) => field.name === name)?.value;

/** Lists the fields for text, figures and dates that begin with a value. */
export const listFilledFields = (form: Element): string[] =>
  fieldsIn(form)
    .filter(({ name, type, value }) => name && value && /^(text|tel|date)/.test(type))
    .map(({ name }) => name);

/**
 * Sends a guarded form as if one field had held another value when it was opened, and the person had typed a third.
 * The server has to find the form again, and to ask about that field.
 */
export async function findGuardFaults(open: Browsing, path: string, form: Element): Promise<string[]> {
  const firstValues = JSON.parse(readField(form, 'firstValues') ?? '[]') as FirstValue[];
  const edited = firstValues.find(([, kind]) => kind === 'typed');
  if (!edited) return [];
  const body = new FormData();
  for (const [name, , value] of firstValues) if (value !== null) body.append(name, value);
  edited[2] = '987';
  body.set(edited[0], '789');
  body.set('firstValues', JSON.stringify(firstValues));
  const answer = await (await open(path, body)).text();
  const faults = listFilledFields(form)
    .filter((name) => !body.has(name))
    .map((name) => `does not merge ${name}`);
  return answer.includes('you entered “789”') ? faults : [...faults, `does not ask about ${edited[0]}`];
}
