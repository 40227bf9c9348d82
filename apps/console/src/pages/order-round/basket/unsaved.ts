// Keeps the changes to a basket that are not saved yet. They stay in the server's memory for the person who typed them,
// so nothing is left on a shared phone. Only the changed lines are kept. They can therefore be applied to the basket
// even if a colleague has saved it in the meantime.
import { Decimal } from 'decimal.js';
import { uniq } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
import type { Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import type { Formatter } from '../../../texts/formatter';
import type { MemberVisit } from '../../../visit';
import { readLine, type Draft, type DraftLine } from './draft';

export interface BasketId {
  readonly roundId: string;
  readonly enterpriseId: string;
}

/** An article's code with its changed line. The line is null if it was removed. */
type Change = readonly [code: string, line: DraftLine | null];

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

/** Whether two lines have the same quantities, so that "2.50" equals "2.5". An unreadable line equals no other line. */
function isSameLine(typed: DraftLine | undefined, saved: DraftLine | undefined, format: Formatter): boolean {
  if (!typed || !saved) return typed === saved;
  const typedLine = readLine(typed, format);
  const savedLine = readLine(saved, format);
  const isUnreadable = 'code' in typedLine || 'code' in savedLine;
  if (isUnreadable) return false;
  return new Decimal(typedLine.quantity).eq(savedLine.quantity) && new Decimal(typedLine.most).eq(savedLine.most);
}

export function findChanges(draft: Draft, saved: Draft, format: Formatter): Change[] {
  return uniq([...saved.keys(), ...draft.keys()])
    .filter((code) => !isSameLine(draft.get(code), saved.get(code), format))
    .map((code) => [code, draft.get(code) ?? null]);
}

export function keepChanges(visit: MemberVisit, basket: BasketId, changes: readonly Change[]): void {
  if (changes.length > 0) unsavedChanges.set(cacheKey(visit, basket), changes);
  else unsavedChanges.delete(cacheKey(visit, basket));
}

/** Returns the saved basket with the person's unsaved changes, or undefined if they change nothing. */
export function findUnsaved(visit: MemberVisit, basket: BasketId, saved: Draft): Draft | undefined {
  const changes = unsavedChanges.get(cacheKey(visit, basket));
  if (!changes) return undefined;
  const draft = new Map(saved);
  for (const [code, line] of changes) {
    if (line) draft.set(code, line);
    else draft.delete(code);
  }
  return findChanges(draft, saved, visit.format).length > 0 ? draft : undefined;
}

/** Forgets the unsaved changes when the basket is sent. If the API refuses it, showing the form stores them again. */
export const forgetUnsaved: Check = (form, visit) => {
  keepChanges(visit, { roundId: readText(form, 'roundId'), enterpriseId: readText(form, 'enterpriseId') }, []);
  return form;
};
