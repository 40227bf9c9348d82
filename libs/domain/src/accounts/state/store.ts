// Sums what order rounds and purchases have left in the association's store: deposits on empty crates and bottles, and
// leftover goods that were written off. Both are read from the transfers on the book's own account. A transfer goes
// from the ledger account `against` to the account `to`. Amounts are in minor units.
// A reversal (`undoes`) is not summed, since `signedAmountLeft` is only what was not reversed of a transfer.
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

/** The id of the part of a correction that goes to the reserve, because its leftovers were sold. */
export const soldPartId = (itemId: string): string => `${itemId}_sold`;

/**
 * Divides a correction of leftovers, so that no write-off is taken back twice. Example: leftovers of 30 were written
 * off, and a later sale took 20 of that back. If a correction now removes the 30, it lowers the loss by 10 and adds 20
 * to the reserve. If the leftovers rise again, the reserve returns these 20 first. Any other transfer stays whole.
 */
export function splitOffSoldPart(account: OpenAccount, transfer: NewItem): NewItem[] {
  const { itemId, action, amount } = transfer;
  if (!action || !isForLeftovers(transfer)) return [transfer];
  const earlierParts = itemsOfReserve(account.items).filter(
    (item) => item.itemId.endsWith('_sold') && isOfAction(item, action),
  );
  // In the example, this is min(10 - 30, 0) = -20. A negative transfer to the reserve adds to it.
  const sold = Math.min(sumTransfers(account, isForLeftovers) + amount.minor, -sumBy(earlierParts, signedAmountLeft));
  return [
    { ...transfer, amount: money(amount.minor - sold, amount.currency) },
    { ...transfer, itemId: soldPartId(itemId), to: 'reserve', amount: money(sold, amount.currency) },
  ].filter((part) => part.amount.minor !== 0);
}
