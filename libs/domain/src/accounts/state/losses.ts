// A write-off remembers on which accounting dates the books changed its loss. `rules/loss-dates.ts` reads that.
import type { Instant } from '@jointly/kernel';
import { getOrThrow, updateOrThrow } from '../../framework/get-or-throw';
import type { AccountEvent, Posting } from '../events';
import { findOriginalItemId } from './account';
import { isSmallDifference } from './item-ids';
import type { Items, LossChange } from './items';

export type LossEvent = Extract<AccountEvent, { type: 'ItemPosted' | 'ItemRedated' }>;

/** The id of a write-off, and a change of it. */
type Change = readonly [writeOffId: string, change: LossChange];

function isWriteOff(items: Items, id: string): boolean {
  const item = items.get(id);
  return item?.kind === 'WRITE_OFF' && !isSmallDifference(item);
}

function listChangesOfPosting(items: Items, { itemId, amount, matches }: Posting, at: Instant): Change[] {
  const covered = matches.flatMap(({ debit, credit, minor }) =>
    [debit, credit].filter((id) => isWriteOff(items, id)).map((id): Change => [id, { at, minor }]),
  );
  const originalId = findOriginalItemId(items, itemId);
  if (!isWriteOff(items, originalId)) return covered;
  const approved = Math.sign(getOrThrow(items, originalId).minor) * amount.minor;
  return [...covered, [originalId, { at, minor: 0, approved }]];
}

/** Lists what an event of this accounting date changes of losses. `items` must have the item that it posts. */
export function listLossChanges(items: Items, { type, data }: LossEvent, at: Instant): Change[] {
  if (type === 'ItemPosted') return listChangesOfPosting(items, data, at);
  const { itemId, openChange, limitsLoss } = data;
  if (!openChange || !isWriteOff(items, itemId)) return [];
  const mark = limitsLoss && { isLimit: true as const };
  return [
    [itemId, { at: openChange.from, minor: openChange.minor, ...mark }],
    [itemId, { at, minor: -openChange.minor, ...mark }],
  ];
}

export const withLossChanges = (before: Items, event: LossEvent, at: Instant): Items =>
  listLossChanges(before, event, at).reduce(
    (items, [id, change]) => updateOrThrow(items, id, { losses: [...(getOrThrow(items, id).losses ?? []), change] }),
    before,
  );
