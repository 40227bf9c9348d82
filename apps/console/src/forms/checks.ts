// What is done with a form before it is sent. Each check stands beside the form that needs it.
import type { Refusal } from '@jointly/console-contract';
import type { Mutation } from '../api/mutations';
import type { MemberVisit } from '../visit';

/** Gives the form to send, or a refusal. */
type Check = (form: FormData, visit: MemberVisit) => FormData | Refusal | Promise<FormData | Refusal>;

const checks: (readonly [Mutation, Check])[] = [];

/**
 * The check runs on every form for this mutation, so it must pass those that lack its fields. The server chooses it,
 * and not a field of the form, so that it also runs on a page that was opened before an update.
 */
export const checkBefore = (mutation: Mutation, check: Check): void => void checks.push([mutation, check]);

export async function runChecks(mutation: Mutation, form: FormData, visit: MemberVisit): Promise<FormData | Refusal> {
  let checked: FormData | Refusal = form;
  for (const [name, check] of checks)
    if (name === mutation && checked instanceof FormData) checked = await check(checked, visit);
  return checked;
}
