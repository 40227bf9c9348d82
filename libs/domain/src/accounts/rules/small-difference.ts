// Lets a small difference between a payment and its bill go, so that nobody is reminded of it or has to refund it.
import { money, type Money } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { matchesOf } from '../state/balances';
import { expenseAccount, incomeAccount } from '../chart';
import { differenceIdOf } from '../state/differences';
import type { Item, NewItem, OpenAccount } from '../state/account';

/** A bill must be at least this many times its difference. */
const timesDifference = 100;

/** The items that are matched with this one, in the order of the matches. */
const matchedWith = (account: OpenAccount, id: string): Item[] =>
  matchesOf(account, id)
    .filter(({ minor }) => minor > 0)
    .map(({ debit, credit }) => getOrThrow(account.items, debit === id ? credit : debit));

const hadDifference = (account: OpenAccount, bill: Item): boolean =>
  matchedWith(account, bill.itemId).some(({ itemId }) => (account.items.get(differenceIdOf(itemId))?.left ?? 0) > 0);

/**
 * The write-off of what a payment was too low or too high for the last bill that it paid, and the item that keeps this
 * rest. Undefined if it is above the limit or 1 % of the bill, or if the bill had a difference already.
 * @param account the account after the payment was posted
 */
export function smallDifferenceOf(account: OpenAccount, paymentId: string, limit: Money | undefined) {
  const payment = getOrThrow(account.items, paymentId);
  const bills = matchedWith(account, paymentId).filter(({ kind }) => kind === 'OBLIGATION');
  const bill = bills.find(({ open }) => open > 0) ?? bills.at(-1);
  // Deposits and a guarantor's money are kept for their purpose.
  if (!limit || !bill || bill.disputed || payment.bound || payment.payer) return undefined;
  const rest = bill.open > 0 ? bill : payment;
  const isSmall = rest.open > 0 && rest.open <= limit.minor && rest.open * timesDifference <= bill.left;
  if (!isSmall || hadDifference(account, bill)) return undefined;
  const item: NewItem = {
    itemId: differenceIdOf(paymentId),
    kind: 'WRITE_OFF',
    amount: money(-Math.sign(rest.minor) * rest.open, account.currency),
    against: rest.minor > 0 ? expenseAccount('DIFFERENCES') : incomeAccount('DIFFERENCES'),
    datedAt: payment.paidAt!,
  };
  return { item, restOf: rest.itemId };
}
