// Checks that a form is guarded against concurrent edits. No check saves anything.
import { declaredForms } from '../../../apps/console/src/pages';
import { fieldsIn, type Element } from '../driver/dom';
import { formsOn, type Form, type OpenedPage } from './found-forms';

type FirstValue = [name: string, kind: string, value: string | null];

export const readField = (form: Element, name: string): string | undefined =>
  fieldsIn(form).find((field) => field.name === name)?.value;

/** Lists the fields for text, figures and dates that begin with a value. */
const listFilledFields = (form: Element): string[] =>
  fieldsIn(form)
    .filter(({ name, type, value }) => name && value && /^(text|tel|date)/.test(type))
    .map(({ name }) => name);

/**
 * Sends a guarded form as if one field had held another value when it was opened, and the person had typed a third.
 * The server has to find the form again, and to ask about that field.
 */
async function findMergeFaults({ open, path, element: form }: Form): Promise<string[]> {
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

/** A step or a choice may suggest a day. Any other filled field would send a saved value back. */
function findFalseReasons({ mutation, element: form }: Form): string[] {
  const reason = declaredForms.get(mutation)?.unguarded;
  if (reason !== 'takesStep' && reason !== 'statesChoice') return [];
  return listFilledFields(form)
    .filter((name) => !/\.(at|start|end)$/.test(name))
    .map((name) => `is unguarded, but begins with a value in ${name}`);
}

export async function findGuardFaults(form: Form): Promise<string[]> {
  const faults = [...findFalseReasons(form), ...(await findMergeFaults(form))];
  return faults.map((fault) => `${form.mutation} at ${form.path} ${fault}`);
}

/** Checks the forms on these pages. @returns the faults, and the mutations that have a guarded form */
export async function checkGuards(pages: readonly OpenedPage[]): Promise<{ faults: string[]; guarded: Set<string> }> {
  const faults: string[] = [];
  const guarded = new Set<string>();
  for (const page of pages)
    for (const form of formsOn(page)) {
      if (readField(form.element, 'firstValues')) guarded.add(form.mutation);
      faults.push(...(await findGuardFaults(form)));
    }
  return { faults, guarded };
}
