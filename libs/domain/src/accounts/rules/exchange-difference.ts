// Pays a supplier's bill in another currency. The bill keeps the rate at which it was recorded, so members' bills stay.
// The difference to what the bank took is an expense or income of the book. If a bill of 100 USD was recorded as 13,000
// birr and the dollars cost 13,200, the book has a loss of 200.
import { Decimal, ifSet, money, type Money } from '@jointly/kernel';
import { expenseAccount, incomeAccount } from '../chart';
import type { NewItem } from '../events';
import { differenceId } from '../state/item-ids';
import type { Entered, Item } from '../state/account';

/**
 * What an amount in the bill's currency settles of it, in minor units of the book's currency. It is all that is open if
 * the bill has no foreign amount, or if only rounding lies between the two.
 */
export function amountSettledBy(paid: Money, { minor, open, foreignAmount: billed }: Item): number {
  if (!billed) return open;
  const rate = new Decimal(minor).div(billed.minor).abs();
  const worth = rate.times(paid.minor);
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
