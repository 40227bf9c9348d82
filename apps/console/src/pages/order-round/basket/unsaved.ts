// Keeps the changes to a basket that are not saved yet. They stay in the server's memory for the person who typed them,
// so nothing is left on a shared phone. Only the changed lines are kept. They can therefore be applied to the basket
// even if a colleague has saved it in the meantime.
import { randomBytes } from 'node:crypto';
import { uniq, uniqBy } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
import type { Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import type { MemberVisit } from '../../../visit';
import { applyChanges, findChanges, type Change, type EditedBasket } from './changes';
import type { Draft } from './draft';

export interface BasketId {
  readonly roundId: string;
  readonly enterpriseId: string;
}

/** One person can type on several screens. Each opened form has an id, which its changes carry. */
type KeptChange = Change & { readonly screen: string };

const thirtyDaysInMs = 30 * 86_400_000;

const unsavedChanges = new LRUCache<string, readonly KeptChange[]>({
  maxSize: 20_000_000,
  maxEntrySize: 100_000,
  sizeCalculation: (changes) => JSON.stringify(changes).length,
  ttl: thirtyDaysInMs,
});

/** Each person has their own changes to a basket. The key names the round by its address, without a firm. */
function cacheKey({ who, linkAs }: MemberVisit, { roundId, enterpriseId }: BasketId): string {
  const noFirm = undefined;
  const addressOfRound = linkAs(noFirm, 'rounds', roundId);
  return JSON.stringify([addressOfRound, enterpriseId, who.me?.person?.id]);
}

const listKept = (visit: MemberVisit, basket: BasketId) => unsavedChanges.get(cacheKey(visit, basket)) ?? [];

/** Writes the field `screens` of a new form: its own id, and the ids of the screens whose changes it begins with. */
export function writeScreens(visit: MemberVisit, basket: BasketId): string {
  const earlierScreens = uniq(listKept(visit, basket).map(({ screen }) => screen));
  return [randomBytes(4).toString('hex'), ...earlierScreens].join(' ');
}

/** Replaces the changes that this form has shown. A form without `screens` replaces all of them. */
export function keepChanges(visit: MemberVisit, basket: BasketId, form: FormData, changes: readonly Change[]): void {
  const screens = readText(form, 'screens').split(' ');
  const [ownScreen = ''] = screens;
  const unseenChanges = ownScreen ? listKept(visit, basket).filter(({ screen }) => !screens.includes(screen)) : [];
  const ownChanges = changes.map((change) => ({ ...change, screen: ownScreen }));
  const keptChanges = uniqBy([...ownChanges, ...unseenChanges], ({ code }) => code);
  if (keptChanges.length > 0) unsavedChanges.set(cacheKey(visit, basket), keptChanges);
  else unsavedChanges.delete(cacheKey(visit, basket));
}

/** Returns the saved basket with the person's unsaved changes, or undefined if they change nothing. */
export function findUnsaved(visit: MemberVisit, basket: BasketId, saved: Draft): EditedBasket | undefined {
  const edited = applyChanges(saved, listKept(visit, basket), visit.format);
  return findChanges(edited, visit.format).length > 0 ? edited : undefined;
}

/** Forgets a form's unsaved changes when the basket is sent. If the API refuses it, showing the form stores them again. */
export const forgetUnsaved: Check = (form, visit) => {
  keepChanges(visit, { roundId: readText(form, 'roundId'), enterpriseId: readText(form, 'enterpriseId') }, form, []);
  return form;
};
