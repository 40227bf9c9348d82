// Keeps a long account small in memory: items that are settled and old are packed (compressed), with their matches.
// Nothing is dropped, since a member's reliability counts all its months, and every item can be taken back.
import { days, later, type Instant } from '@jointly/kernel';
import { unpackedOf, withPacked } from '../../framework/packed-map';
import { itemIndexes, type Item } from './items';
import type { AccountState, OpenAccount } from './account';

/** The age from which items are packed. Younger items are often read or corrected. It affects only speed and memory. */
const packedAfter = days(365);

/** The number of items in one pack. Fewer would compress badly, and more would take long to unpack for one of them. */
const packSize = 64;

export function packOldItems(state: AccountState, now: Instant): AccountState {
  if (state.status === 'ABSENT') return state;
  const cutoffDate = later(now, -packedAfter);
  const isSettledAndOld = ({ open, datedAt }: Item): boolean =>
    open === 0 && datedAt !== undefined && datedAt < cutoffDate;
  const oldItems = [...unpackedOf(state.items).values()].filter(isSettledAndOld);
  let account = state;
  while (oldItems.length >= packSize) account = withPackedItems(account, oldItems.splice(0, packSize));
  return account;
}

export function withPackedItems(account: OpenAccount, items: readonly Item[]): OpenAccount {
  const ids = items.map(({ itemId }) => itemId);
  const matchKeys = items.flatMap(({ matchedBy }) => matchedBy);
  return {
    ...account,
    items: withPacked(account.items, ids, Object.values(itemIndexes)),
    matches: withPacked(account.matches, matchKeys),
  };
}
