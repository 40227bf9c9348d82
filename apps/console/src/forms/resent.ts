// A browser sends the very same form again after a double click, or if the answer got lost. The API records it only
// once. But the questions and the merge come before the API, and would take the first sending for somebody else's
// entry. So the server remembers the forms that it has saved, and answers them as it did the first time.
import { LRUCache } from 'lru-cache';
import type { MemberVisit } from '../visit';
import { readText } from './form-text';
import { toForm } from './requests';
import type { Outcome } from './send-form';
import { identifySending } from './sent-before';

type Answer = Outcome & { readonly form: FormData };

const dayInMs = 86_400_000;

/** A promise resolves to undefined if its form was not saved. */
const savedAnswers = new LRUCache<string, Promise<Answer | undefined>>({ max: 2_000, ttl: dayInMs });

/** These fields say which page comes next, and what it says. */
const fieldsOfNextPage = ['do', 'then', 'notice.done', 'notice.waiting', 'notice.saysWhoApproves'];
const longestKeptText = 2_000;

/** Returns what is needed to repeat the answer to a saved form. The secret of a key is never kept. */
function keepIfSaved({ form, ...outcome }: Answer): Answer | undefined {
  const fields = fieldsOfNextPage.filter((name) => form.has(name)).map((name) => [name, readText(form, name)] as const);
  const isTooLong = fields.some(([, text]) => text.length > longestKeptText);
  if (outcome.reasons.length > 0 || outcome.secret || isTooLong) return undefined;
  return { ...outcome, form: toForm(fields) };
}

/** Calls `send`, unless this person has saved the same values with the same idempotency key and the same button. */
export async function answerOnce(form: FormData, visit: MemberVisit, send: () => Promise<Answer>): Promise<Answer> {
  const id = JSON.stringify([visit.linkTo(), identifySending(form, visit), form.has('followUp')]);
  const earlierSending = savedAnswers.get(id) ?? Promise.resolve(undefined);
  const answer = earlierSending.then((savedAnswer) => savedAnswer ?? send());
  savedAnswers.set(
    id,
    answer.then(keepIfSaved, () => undefined),
  );
  return answer;
}
