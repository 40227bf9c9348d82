import type { Refusal } from '@jointly/console-contract';
import type { MemberVisit } from '../visit';
import type { FormDeclaration } from './define-form';

/** Runs a form's checks in order, each on the result of the one before. Returns the form, or the first refusal. */
export async function runChecks(
  { checks }: FormDeclaration,
  form: FormData,
  visit: MemberVisit,
): Promise<FormData | Refusal> {
  let checkedForm = form;
  for (const check of checks) {
    const result = await check(checkedForm, visit);
    if (!(result instanceof FormData)) return result;
    checkedForm = result;
  }
  return checkedForm;
}
