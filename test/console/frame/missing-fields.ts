// A page from before an update may lack a field, and so may a request that was cut off.
import { partition, sortBy, uniq } from 'es-toolkit';
import { findBrokenText } from '../../support/harness/broken-text';
import { sendForm, withoutNumbers, type Form } from './found-forms';

/** The console reads these in the same way for every mutation. */
const generalFields = new Set(['do', 'idempotencyKey', 'then', 'notice.done']);

/** If these forms are accepted, they end rights or sessions that other forms need. So they come last, in this order. */
const lastMutations = ['endMembership', 'endMandate', 'revokeRole', 'reportLostPhone', 'signOutEverywhere'];

async function sendWithout(form: Form, missing: readonly string[]): Promise<string | undefined> {
  const answer = await sendForm(form, missing);
  const text = await answer.text();
  return answer.status >= 500 ? `status ${answer.status}` : findBrokenText(text);
}

/** Groups the names of a form's fields. The fields of a group are left out together. */
type Grouping = (names: readonly string[]) => string[][];

export const eachField: Grouping = (names) => names.map((name) => [name]);

/** This takes far fewer requests. Ids are left out one by one, since checks look them up. */
export const eachIdAndTheRest: Grouping = (names) => {
  const [ids, rest] = partition(
    names.filter((name) => !generalFields.has(name)),
    (name) => /(Id|\bid)$/.test(name),
  );
  return [...eachField(ids), rest];
};

/** Sends each form once without each group of fields. Lists the server errors, and the answers with broken text. */
export async function findFaultsOfMissingFields(forms: readonly Form[], group: Grouping): Promise<string[]> {
  const faults: string[] = [];
  const tried = new Set<string>();
  for (const form of sortBy(forms, [({ mutation }) => lastMutations.indexOf(mutation)]))
    for (const missing of group(uniq(form.fields.map(([name]) => withoutNumbers(name))))) {
      const names = missing.join();
      // Forms of one mutation share most of their fields.
      const attempt = generalFields.has(names) ? names : `${form.mutation || form.kind} ${names}`;
      if (tried.has(attempt)) continue;
      tried.add(attempt);
      const fault = await sendWithout(form, missing);
      if (fault) faults.push(`${form.mutation} at ${form.path} without ${names}: ${fault}`);
    }
  return faults;
}
