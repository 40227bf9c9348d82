// What a book's own account says about its store: the deposits on empties, and the leftovers that were written off.
// It knows only amounts, in minor units, and no articles.
import { sumBy } from 'es-toolkit';
import { money } from '@jointly/kernel';
import type { Action, NewItem } from '../events';
import type { AccountState, OpenAccount } from './account';
import { isOfAction, itemsOfReserve, itemsOfStore, signedAmountLeft, type Item } from './items';

export function listStoreTransfers(state: AccountState, isWanted: (item: Item) => boolean): Item[] {
  if (state.status === 'ABSENT') return [];
  return itemsOfStore(state.items).filter((item) => item.undoes === undefined && isWanted(item));
}

const sumTransfers = (state: AccountState, isWanted: (item: Item) => boolean): number =>
  sumBy(listStoreTransfers(state, isWanted), signedAmountLeft);

/** The deposits that suppliers have yet to credit. Below zero, the book holds deposits that it will have to refund. */
export const sumDepositClaim = (state: AccountState): number =>
  sumTransfers(state, ({ to }) => to === 'empties') - sumTransfers(state, ({ against }) => against === 'empties');

export const listLostDeposits = (state: AccountState): Item[] =>
  listStoreTransfers(state, ({ against, to }) => against === 'empties' && to === 'loss');

/** The deposits that were given up, and have not come back. */
export const sumLostDeposits = (state: AccountState): number => sumBy(listLostDeposits(state), signedAmountLeft);

/** See `postOwnShare` for these ids. Releases up to 0.6 did not tell leftovers from other losses. */
const isForLeftovers = ({ itemId }: Pick<Item, 'itemId'>): boolean => itemId.endsWith('_shelf');

export const listOtherLeftovers = (state: AccountState, action: Action): Item[] =>
  listStoreTransfers(state, (item) => isForLeftovers(item) && !isOfAction(item, action));

/** Sums the leftovers that other joint actions wrote off, less those that they sold. */
export const sumOtherLeftovers = (state: AccountState, action: Action): number =>
  sumBy(listOtherLeftovers(state, action), signedAmountLeft);

export const soldPartId = (itemId: string): string => `${itemId}_sold`;

/**
 * A correction can't take back a write-off that a sale has taken back already. That part goes to the reserve, and is
 * used first if the joint action's leftovers rise again. Any other transfer stays whole.
 */
export function splitOffSoldPart(account: OpenAccount, transfer: NewItem): NewItem[] {
  const { itemId, action, amount } = transfer;
  if (!action || !isForLeftovers(transfer)) return [transfer];
  const earlierParts = itemsOfReserve(account.items).filter(
    (item) => item.itemId.endsWith('_sold') && isOfAction(item, action),
  );
  const sold = Math.min(sumTransfers(account, isForLeftovers) + amount.minor, -sumBy(earlierParts, signedAmountLeft));
  return [
    { ...transfer, amount: money(amount.minor - sold, amount.currency) },
    { ...transfer, itemId: soldPartId(itemId), to: 'reserve', amount: money(sold, amount.currency) },
  ].filter((part) => part.amount.minor !== 0);
}
