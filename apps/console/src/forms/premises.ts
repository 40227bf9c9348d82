// A premise is something that a person relies on without typing it, such as the amount on the button that bills. A form
// carries a hash of each premise. Before the form is saved, its page is rendered again to see whether they still hold.
import type { Refusal } from '@jointly/console-contract';
import { unclear } from '../texts/typed';
import type { MemberVisit, Premise } from '../visit';
import type { RenderPage } from './changed-meanwhile';

export const premisesField = 'premises';

/** Returns the reasons not to save the form yet. The refused form comes back with the present premises. */
export async function checkPremises(form: FormData, visit: MemberVisit, render: RenderPage): Promise<Refusal[]> {
  const seenHashes = form.getAll(premisesField);
  if (seenHashes.length === 0) return [];
  const premisesOfPage: Premise[] = [];
  // With `onForm`, the forms in menus are rendered too.
  await render({ ...visit, form, onForm: () => undefined, onPremise: (premise) => void premisesOfPage.push(premise) });
  const premises = premisesOfPage.filter(({ mutation }) => mutation === form.get('do'));
  if (premises.length === 0) return [unclear('FORM_GONE', {})];
  const sentValues = new Set(form.values());
  return premises
    .filter(({ hash, choice }) => !seenHashes.includes(hash) && (choice === undefined || sentValues.has(choice)))
    .map(({ entry }) => (entry ? unclear('ENTERED_MEANWHILE', { entry }) : unclear('FIGURES_CHANGED', {})));
}
