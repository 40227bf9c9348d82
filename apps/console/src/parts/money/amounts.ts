// Sums and prices, as texts with exact decimals.
import Decimal from 'decimal.js';
import { currencyDigits } from '@jointly/kernel';
import { countDecimals } from '../../texts/decimals';
import type { Money } from '../../texts/formatter';

/** A result with all decimals of the amounts that it was computed from. */
const keepDecimals = (result: Decimal, ...amounts: readonly string[]): string =>
  result.toFixed(Math.max(...amounts.map(countDecimals)));

export const plus = (amount: string, addend: string): string =>
  keepDecimals(new Decimal(amount).plus(addend), amount, addend);

export const less = (amount: string, subtrahend: string): string =>
  keepDecimals(new Decimal(amount).minus(subtrahend), amount, subtrahend);

/** A price with at least the decimals of its currency. It is never rounded. */
export function padToCurrencyDigits({ amount, currency }: Money): Money {
  const [whole, decimals = ''] = amount.split('.');
  const paddedDecimals = decimals.padEnd(currencyDigits(currency), '0');
  return { amount: [whole, paddedDecimals].filter(Boolean).join('.'), currency };
}

export const subtract = (money: Money, subtrahend: Money): Money => ({
  ...money,
  amount: less(money.amount, subtrahend.amount),
});

export const add = (money: Money, ...others: readonly Money[]): Money => ({
  ...money,
  amount: others.reduce((sum, { amount }) => plus(sum, amount), money.amount),
});

/** Adds up amounts of one currency. Returns undefined for an empty list. */
export const sum = ([first, ...others]: readonly Money[]): Money | undefined => first && add(first, ...others);

export const negate = (money: Money): Money => ({ ...money, amount: less('0', money.amount) });

export const withoutSign = (money: Money): Money => ({ ...money, amount: money.amount.replace('-', '') });

export const isZero = ({ amount }: Pick<Money, 'amount'>): boolean => Number(amount) === 0;

/** Turns a zero amount into undefined, which the components `Facts` and `Table` leave out. */
export const unlessZero = (money: Money | undefined): Money | undefined =>
  money && !isZero(money) ? money : undefined;

/** False if there is no amount. */
export const isAboveZero = (money: Pick<Money, 'amount'> | null | undefined): boolean => Number(money?.amount) > 0;

export const isBelowZero = ({ amount }: Pick<Money, 'amount'>): boolean => Number(amount) < 0;
