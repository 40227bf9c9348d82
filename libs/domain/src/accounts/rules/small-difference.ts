// Lets a small difference between a payment and its bill go, so that nobody is reminded of it or has to refund it.
import { ifSet, money, type Money } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { NewItem } from '../events';
import { getMatches } from '../state/balances';
import { expenseAccount, incomeAccount } from '../chart';
import { isOnHold } from '../state/disputed-bills';
import { differenceId } from '../state/item-ids';
import type { Item, OpenAccount } from '../state/account';

/** A difference is small only if its bill is at least this many times as large. */
const minBillToDifference = 100;

/** The items that are matched with this one, in the order of the matches. */
const matchedItems = (account: OpenAccount, id: string): Item[] =>
  getMatches(account, id)
    .filter(({ minor }) => minor > 0)
    .map(({ debit, credit }) => getOrThrow(account.items, debit === id ? credit : debit));

/** Whether a difference was posted with one of the bill's payments, and was not reversed. */
function hadDifference(account: OpenAccount, bill: Item): boolean {
  return matchedItems(account, bill.itemId).some((payment) => {
    const difference = account.items.get(differenceId(payment.itemId));
    return difference !== undefined && difference.left > 0;
  });
}

/**
 * Finds the amount by which a payment was too low or too high for the last bill that it paid. Returns the write-off of
 * that amount, and the item on which it is open: the bill or the payment. Returns undefined if the amount is above the
 * limit or above 1 % of the bill, or if the bill had a difference already.
 * @param account the account after the payment was posted
 */
export function findSmallDifference(account: OpenAccount, paymentId: string, limit: Money | undefined) {
  const payment = getOrThrow(account.items, paymentId);
  const bills = matchedItems(account, paymentId).filter(({ kind }) => kind === 'OBLIGATION');
  const bill = bills.find(({ open }) => open > 0) ?? bills.at(-1);
  if (!limit || !bill || isOnHold(account.items, bill)) return undefined;
  // Deposits (`bound`) and the money of another `payer`, such as a guarantor, are kept for their purpose.
  if (payment.bound || payment.payer) return undefined;
  const wasPaidTooLittle = bill.open > 0;
  const openItem = wasPaidTooLittle ? bill : payment;
  const difference = openItem.open;
  const isSmall = difference <= limit.minor && difference * minBillToDifference <= bill.left;
  if (difference <= 0 || !isSmall || hadDifference(account, bill)) return undefined;
  const writeOff: NewItem = {
    itemId: differenceId(paymentId),
    kind: 'WRITE_OFF',
    amount: money(-Math.sign(openItem.minor) * difference, account.currency),
    against: openItem.minor > 0 ? expenseAccount('DIFFERENCES') : incomeAccount('DIFFERENCES'),
    ...ifSet({ datedAt: payment.paidAt }),
  };
  return { writeOff, openItemId: openItem.itemId };
}
