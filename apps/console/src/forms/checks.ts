import type { Refusal } from '@jointly/console-contract';
import type { MemberVisit } from '../visit';
import type { FormDeclaration } from './define-form';

/** Gives the form to send, or the first refusal. */
export async function runChecks(
  { checks }: FormDeclaration,
  form: FormData,
  visit: MemberVisit,
): Promise<FormData | Refusal> {
  let checked: FormData | Refusal = form;
  for (const check of checks) if (checked instanceof FormData) checked = await check(checked, visit);
  return checked;
}
