// Pays a supplier's bill in another currency. The bill keeps the rate at which it was recorded, so the members' bills
// don't change. The difference to what the bank took is an expense or income of the book. If a bill of 100 USD was
// recorded as 13,000 birr and the dollars cost 13,200, the book has a loss of 200.
import { Decimal, ifSet, money, type Money } from '@jointly/kernel';
import { expenseAccount, incomeAccount } from '../chart';
import type { NewItem } from '../events';
import { differenceId } from '../state/item-ids';
import type { Entered, Item } from '../state/account';

/**
 * Calculates how much of a bill a foreign amount settles, in minor units of the book's currency. It settles the whole
 * open amount if the bill has no foreign amount, or if it differs from the open amount only by rounding.
 */
export function amountSettledBy(paidAmount: Money, { minor, open, foreignAmount: billedAmount }: Item): number {
  if (!billedAmount) return open;
  const rate = new Decimal(minor).div(billedAmount.minor).abs();
  const worth = rate.times(paidAmount.minor);
  // Rounding can account for less than one minor unit of either currency.
  const differsOnlyByRounding = worth.minus(open).abs().lt(Decimal.max(rate, 1));
  return differsOnlyByRounding ? open : worth.toDecimalPlaces(0).toNumber();
}

/**
 * The item that makes up for the difference between what was paid and what it settles. It is a payment from or into
 * the account of exchange differences, so that a later credit note or a voided bill leaves it as it is.
 */
export function findExchangeDifference({ itemId, amount, settledAmount, paidAt }: Entered): NewItem | undefined {
  const gain = (settledAmount ?? amount).minor - amount.minor;
  if (gain === 0) return undefined;
  const against = gain > 0 ? incomeAccount('EXCHANGE') : expenseAccount('EXCHANGE');
  return {
    itemId: differenceId(itemId),
    kind: 'PAYMENT',
    amount: money(gain, amount.currency),
    against,
    ...ifSet({ paidAt }),
  };
}
