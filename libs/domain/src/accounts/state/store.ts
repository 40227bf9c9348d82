// What a book's own account says about its store: the deposits on empties, and the leftovers that were written off.
// It knows only amounts, in minor units, and no articles.
import { sumBy } from 'es-toolkit';
import type { Action } from '../events';
import type { AccountState } from './account';
import { isOfAction, itemsOfStore, signedAmountLeft, type Item } from './items';

export function listStoreTransfers(state: AccountState, isWanted: (item: Item) => boolean): Item[] {
  if (state.status === 'ABSENT') return [];
  return itemsOfStore(state.items).filter((item) => item.undoes === undefined && isWanted(item));
}

const sumTransfers = (state: AccountState, isWanted: (item: Item) => boolean): number =>
  sumBy(listStoreTransfers(state, isWanted), signedAmountLeft);

/** The deposits that suppliers have yet to credit. Below zero, the book holds deposits that it will have to refund. */
export const sumDepositClaim = (state: AccountState): number =>
  sumTransfers(state, ({ to }) => to === 'empties') - sumTransfers(state, ({ against }) => against === 'empties');

/** The deposits that were given up, and have not come back. */
export const sumLostDeposits = (state: AccountState): number =>
  sumTransfers(state, ({ against, to }) => against === 'empties' && to === 'loss');

/** See `postOwnShare` for these ids. Up to 0.6, they had all that a round or a purchase wrote off. */
const isForLeftovers = ({ itemId }: Item): boolean => /^(billing|allocation)_.*_loss$/.test(itemId);

/**
 * Sums the leftovers that other joint actions wrote off, less those that they sold. The sum is below zero if they sold
 * leftovers of this one.
 */
export function sumOtherLeftovers(state: AccountState, action: Action): number {
  const own = sumTransfers(state, (item) => isForLeftovers(item) && isOfAction(item, action));
  return Math.max(sumTransfers(state, isForLeftovers) - own, Math.min(0, -own));
}
