// Tax and fees as shares of an amount.
import { Decimal, money, type Money } from '@jointly/kernel';

/** Multiplies an amount by a rate, such as "0.21", and rounds to whole minor units. Halves go away from zero. */
export const roundedPart = (minor: Decimal | number, rate = '0'): Decimal =>
  new Decimal(minor).times(rate).toDecimalPlaces(0, Decimal.ROUND_HALF_UP);

export const taxOn = ({ minor, currency }: Money, rate?: string): Money =>
  money(roundedPart(minor, rate).toNumber(), currency);

/** The tax that an amount includes, in minor units. */
export const calculateIncludedTax = ({ minor }: Money, rate = '0'): number =>
  Decimal.mul(minor, rate).div(Decimal.add(1, rate)).round().toNumber();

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
