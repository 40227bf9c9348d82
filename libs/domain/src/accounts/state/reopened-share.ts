// An outlay is what a member paid to a supplier for the group, and it settles the member's own share first. If it had
// settled only a part of that share and is then lowered, the share stays settled, and a new bill takes the outlay back.
// Example: an outlay of 20 for a share of 30 is removed. The share has 10 open, and the new bill 20. The member has
// paid nothing of its share, so all 30 are unpaid.
import { partition, sumBy } from 'es-toolkit';
import { sumMinor } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { isOutlay } from '../chart';
import type { Action } from '../events';
import type { Item, OpenAccount } from './account';
import { getMatches } from './balances';
import { itemsOfAction } from './items';
import { isShareOfOutlay } from './records';

/**
 * Calculates how much of a member's share in a recorded action is unpaid (`open`) or written off (`lost`) on the bills
 * that take its outlay back. Such a bill can also claim a refund back, which is no part of the share.
 * @returns undefined if there is no such bill
 */
export function findReopenedShare(account: OpenAccount, record: Action): Pick<Item, 'open' | 'lost'> | undefined {
  // These are the outlay itself, which is a credit, and the bills that take it back. Reversals (`undoes`) are left out.
  const outlays = itemsOfAction(account.items, record).filter(
    (item) => isOutlay(item) && item.kind === 'OBLIGATION' && item.undoes === undefined,
  );
  const [bills, credits] = partition(outlays, ({ minor }) => minor > 0);
  if (bills.length === 0) return undefined;
  const settledShare = sumBy(credits, (credit) => sumSettledShare(account, credit));
  const sumOfBills = (amount: 'open' | 'lost') => sumBy(bills, (bill) => bill[amount]);
  const open = Math.min(settledShare, sumOfBills('open'));
  return { open, lost: Math.min(settledShare - open, sumOfBills('lost')) };
}

function sumSettledShare(account: OpenAccount, credit: Item): number {
  const isShare = (bill: Item) => isShareOfOutlay(bill, credit) && !isOutlay(bill);
  return sumMinor(getMatches(account, credit.itemId).filter(({ debit }) => isShare(getOrThrow(account.items, debit))));
}
