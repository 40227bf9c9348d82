// Changes to a basket that are not saved yet. They stay in the server's memory for the person who typed them, so a
// shared phone holds nothing. Only the changed lines are kept, so that they fit what a colleague has saved since.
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

/** An article's code with its line; null if the line was removed. */
type Change = readonly [code: string, line: DraftLine | null];

const kept = new LRUCache<string, readonly Change[]>({
  maxSize: 20_000_000,
  maxEntrySize: 100_000,
  sizeCalculation: (changes) => JSON.stringify(changes).length,
  ttl: 30 * 86_400_000,
});

const keyOf = ({ who, linkAs }: MemberVisit, { roundId, enterpriseId }: BasketId): string =>
  JSON.stringify([linkAs(undefined, 'rounds', roundId), enterpriseId, who.me?.person?.id]);

/** "2.50" is the same as "2.5". A line that can't be read is the same as no other. */
function isSameLine(typed: DraftLine | undefined, saved: DraftLine | undefined, format: Formatter): boolean {
  if (!typed || !saved) return typed === saved;
  const typedLine = readLine(typed, format);
  const savedLine = readLine(saved, format);
  if ('code' in typedLine || 'code' in savedLine) return false;
  return new Decimal(typedLine.quantity).eq(savedLine.quantity) && new Decimal(typedLine.most).eq(savedLine.most);
}

export function findChanges(draft: Draft, saved: Draft, format: Formatter): Change[] {
  return uniq([...saved.keys(), ...draft.keys()])
    .filter((code) => !isSameLine(draft.get(code), saved.get(code), format))
    .map((code) => [code, draft.get(code) ?? null]);
}

export function keepChanges(visit: MemberVisit, basket: BasketId, changes: readonly Change[]): void {
  if (changes.length > 0) kept.set(keyOf(visit, basket), changes);
  else kept.delete(keyOf(visit, basket));
}

/** The saved basket with the person's changes. Undefined if that is the saved basket itself. */
export function findUnsaved(visit: MemberVisit, basket: BasketId, saved: Draft): Draft | undefined {
  const changes = kept.get(keyOf(visit, basket));
  if (!changes) return undefined;
  const draft = new Map(saved);
  for (const [code, line] of changes)
    if (line) draft.set(code, line);
    else draft.delete(code);
  return findChanges(draft, saved, visit.format).length > 0 ? draft : undefined;
}

/** What is sent replaces the unsaved changes. If it is refused, the form is shown again and keeps them anew. */
export const forgetUnsaved: Check = (form, visit) => {
  keepChanges(visit, { roundId: readText(form, 'roundId'), enterpriseId: readText(form, 'enterpriseId') }, []);
  return form;
};
