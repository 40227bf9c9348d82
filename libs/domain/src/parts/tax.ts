// Tax and fees as shares of an amount.
import { Decimal, money, type Money } from '@jointly/kernel';

/** In whole minor units, halves rounded away from zero. */
export const roundedPart = (minor: Decimal | number, rate = '0'): Decimal =>
  new Decimal(minor).times(rate).toDecimalPlaces(0, Decimal.ROUND_HALF_UP);

export const taxOn = ({ minor, currency }: Money, rate?: string): Money =>
  money(roundedPart(minor, rate).toNumber(), currency);
