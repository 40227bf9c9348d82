// Checks amounts: their currency, and that they are not too large to be added up exactly.
import { currencyDigits, Decimal, type Currency, type Money, type Refusal } from '@jointly/kernel';
import type { ActionRule } from '../joint-action/commands-on';
import { findFirstRefusal } from '../framework/first-refusal';
import { priceTimes, type UnitPrice } from '../framework/price';
import { refusal } from '../framework/refusals';

/** Something with accounts in one currency, such as a shared asset. */
interface InCurrency {
  readonly currency: Currency;
}

/**
 * The largest single amount, in minor units. It is far below the limit of exact numbers, so that sums are exact too.
 */
const largestAmount = new Decimal(10).pow(13);

/**
 * A unit price is valid only if this many units at that price stay within the largest amount. No bill has more units:
 * ten thousand hours are more than a year.
 */
const mostUnits = 10_000;

/** The refusal for a price or an amount in another currency, or above the largest amount. */
export function moneyRefusal(
  { currency }: InCurrency,
  amount: UnitPrice | Money | undefined,
  field: string,
): Refusal | undefined {
  if (!amount) return undefined;
  if (amount.currency !== currency) return refusal('WRONG_CURRENCY', { currency, field });
  const isMoney = 'minor' in amount;
  const amountToCheck = isMoney
    ? new Decimal(amount.minor)
    : inMinor(priceTimes(amount, new Decimal(mostUnits)), currency);
  return amountRefusal(amountToCheck, field);
}

/** Checks that all these fields, if present, are in the right currency and not above the largest amount. */
export const areValidAmounts =
  <Name extends string>(
    ...names: readonly Name[]
  ): ActionRule<InCurrency, { readonly [Each in Name]?: UnitPrice | Money }> =>
  (action, { data }) =>
    findFirstRefusal(names, (name) => moneyRefusal(action, data[name], name));

/** The refusal for an amount, in minor units, that is above the largest one. */
export const amountRefusal = (amount: Decimal, field: string): Refusal | undefined =>
  amount.lte(largestAmount) ? undefined : refusal('AMOUNT_TOO_LARGE', { field });

export const inMinor = (amount: Decimal, currency: string): Decimal =>
  amount.times(new Decimal(10).pow(currencyDigits(currency)));
