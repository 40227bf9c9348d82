// Tax and fees as shares of an amount.
import { Decimal, money, type Money } from '@jointly/kernel';

/** Multiplies an amount by a rate, such as "0.21", and rounds to whole minor units. Halves go away from zero. */
export const roundedPart = (minor: Decimal | number, rate = '0'): Decimal =>
  new Decimal(minor).times(rate).toDecimalPlaces(0, Decimal.ROUND_HALF_UP);

export const taxOn = ({ minor, currency }: Money, rate?: string): Money =>
  money(roundedPart(minor, rate).toNumber(), currency);

/** The share of an amount that `part` is of `whole`, in whole minor units: 100 by 1 of 3 gives 33. */
export const prorate = (minor: number, part: number | string, whole: number | Decimal): number =>
  Decimal.mul(minor, part).div(whole).round().toNumber();

/** The tax that an amount includes, in minor units: 121 at "0.21" include 21. */
export const calculateIncludedTax = ({ minor }: Money, rate = '0'): number =>
  prorate(minor, rate, Decimal.add(1, rate));

/**
 * The rate of tax that is added to members' charges. There is one only if the association buys in its own name and
 * resells ('ASSOCIATION_AS_PRINCIPAL'), and is registered for tax, which means that its `salesTax` is above zero.
 */
export const outputTax = (
  { terms }: { readonly terms: { readonly buyerOfRecord?: string } },
  { salesTax = '0' }: { readonly salesTax?: string },
) => {
  const associationResells = terms.buyerOfRecord === 'ASSOCIATION_AS_PRINCIPAL';
  const isRegisteredForTax = Number(salesTax) > 0;
  return associationResells && isRegisteredForTax ? salesTax : undefined;
};
