// Keeps the changes to a basket that are not saved yet. They stay in the server's memory for the person who typed them,
// so nothing is left on a shared phone. Only the changed lines are kept. They can therefore be applied to the basket
// even if a colleague has saved it in the meantime.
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

const thirtyDaysInMs = 30 * 86_400_000;

const unsavedChanges = new LRUCache<string, readonly Change[]>({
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

export function keepChanges(visit: MemberVisit, basket: BasketId, changes: readonly Change[]): void {
  if (changes.length > 0) unsavedChanges.set(cacheKey(visit, basket), changes);
  else unsavedChanges.delete(cacheKey(visit, basket));
}

/** Returns the saved basket with the person's unsaved changes, or undefined if they change nothing. */
export function findUnsaved(visit: MemberVisit, basket: BasketId, saved: Draft): EditedBasket | undefined {
  const changes = unsavedChanges.get(cacheKey(visit, basket));
  if (!changes) return undefined;
  const edited = applyChanges(saved, changes, visit.format);
  return findChanges(edited, visit.format).length > 0 ? edited : undefined;
}

/** Forgets the unsaved changes when the basket is sent. If the API refuses it, showing the form stores them again. */
export const forgetUnsaved: Check = (form, visit) => {
  keepChanges(visit, { roundId: readText(form, 'roundId'), enterpriseId: readText(form, 'enterpriseId') }, []);
  return form;
};
