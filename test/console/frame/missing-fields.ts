// A page from before an update may lack a field, and so may a request that was cut off.
import { sortBy, uniq } from 'es-toolkit';
import { findBrokenText } from '../../support/harness/broken-text';
import { sendForm, withoutNumbers, type Form } from './found-forms';

/** The console reads these in the same way for every mutation. */
const generalFields = new Set(['do', 'idempotencyKey', 'then', 'notice.done']);

/** If these forms are accepted, they end rights or sessions that other forms need. So they come last, in this order. */
const lastMutations = ['endMembership', 'endMandate', 'revokeRole', 'reportLostPhone', 'signOutEverywhere'];

async function sendWithout(form: Form, missing: string): Promise<string | undefined> {
  const answer = await sendForm(form, missing);
  const text = await answer.text();
  return answer.status >= 500 ? `status ${answer.status}` : findBrokenText(text);
}

/** Sends each form once without each of its fields. Lists the server errors, and the answers with broken text. */
export async function findFaultsOfMissingFields(forms: readonly Form[]): Promise<string[]> {
  const faults: string[] = [];
  const tried = new Set<string>();
  for (const form of sortBy(forms, [({ mutation }) => lastMutations.indexOf(mutation)]))
    for (const missing of uniq(form.fields.map(([name]) => withoutNumbers(name)))) {
      // Forms of one mutation share most of their fields.
      const attempt = generalFields.has(missing) ? missing : `${form.mutation || form.kind} ${missing}`;
      if (tried.has(attempt)) continue;
      tried.add(attempt);
      const fault = await sendWithout(form, missing);
      if (fault) faults.push(`${form.mutation} at ${form.path} without ${missing}: ${fault}`);
    }
  return faults;
}
