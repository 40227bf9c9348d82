// Keeps `losses`, in which a write-off remembers on which accounting dates the books changed its loss. If 100 are
// written off on 10 January and 40 are paid on 5 February, it has 100 on the first date and −40 on the second.
// `rules/loss-dates.ts` reads this to find losses that are booked on the wrong day.
import type { Instant } from '@jointly/kernel';
import { getOrThrow, updateOrThrow } from '../../framework/get-or-throw';
import type { AccountEvent } from '../events';
import { isSmallDifference } from './item-ids';
import type { Item, Items, LossChange } from './items';

export type LossEvent = Extract<AccountEvent, { type: 'ItemPosted' | 'ItemRedated' }>;

export const isLossItem = (item: Item | undefined): item is Item =>
  item?.kind === 'WRITE_OFF' && !isSmallDifference(item);

/** Lists what an event of this accounting date changes of losses, each with the id of the write-off. */
function listChanges(items: Items, { type, data }: LossEvent, at: Instant): [string, LossChange][] {
  if (type === 'ItemPosted')
    return data.matches.flatMap(({ debit, credit, minor }) =>
      [debit, credit].filter((id) => isLossItem(items.get(id))).map((id): [string, LossChange] => [id, { at, minor }]),
    );
  // An `ItemRedated` moves a change of the loss from the date `openChange.from` to its own date.
  const { itemId, openChange } = data;
  if (!openChange || !isLossItem(items.get(itemId))) return [];
  return [
    [itemId, { at: openChange.from, minor: openChange.minor }],
    [itemId, { at, minor: -openChange.minor }],
  ];
}

/** `before` must have the item that the event posts. */
export const withLossChanges = (before: Items, event: LossEvent, at: Instant): Items =>
  listChanges(before, event, at).reduce(
    (items, [id, change]) => updateOrThrow(items, id, { losses: [...(getOrThrow(items, id).losses ?? []), change] }),
    before,
  );
