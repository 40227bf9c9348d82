// What a form does before it is sent. The form names its check in the hidden field `check`.
import type { Refusal } from '@jointly/console-contract';
import type { MemberVisit } from '../visit';
import { readText } from './form-text';

/** Gives the form to send, or a refusal. A refusal can be a question, which the person answers in the form. */
type Check = (form: FormData, visit: MemberVisit) => FormData | Refusal | Promise<FormData | Refusal>;

const checks = new Map<string, Check>();

/** Returns the value for the field `check`. */
export function defineCheck(name: string, check: Check): string {
  if (checks.has(name)) throw new Error(`Two checks are named ${name}.`);
  checks.set(name, check);
  return name;
}

export const runCheck: Check = (form, visit) => checks.get(readText(form, 'check'))?.(form, visit) ?? form;
