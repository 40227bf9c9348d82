import { Type } from '@sinclair/typebox';
import currencyCodes from 'currency-codes';
import { sumBy } from 'es-toolkit';
import { NamedError } from '../named-error';
import { Decimal } from './decimal';

/** ISO 4217 alphabetic code. */
export type Currency = string;

/** An amount in integer minor units, such as cents. No amount in this system is a floating-point number. */
export type Money = {
  readonly minor: number;
  readonly currency: Currency;
};

export const moneySchema = Type.Object(
  { minor: Type.Integer(), currency: Type.String({ pattern: '^[A-Z]{3}$' }) },
  {
    title: 'Money',
    must: 'be an amount that is not negative, such as "1250.50", with no more decimals than its currency has',
    additionalProperties: false,
  },
);

/**
 * An impossible amount: an unknown currency, too many decimals, mixed currencies, or a number too large to be exact.
 */
export class InvalidMoney extends NamedError {}

/**
 * ISO 4217 codes without a minor unit ("N.A."): metals, bond units, accounting units, and the codes for tests and for
 * no currency. Nobody pays in them. The package `currency-codes` lists them with 0 decimals, like real currencies.
 */
const codesNotPaidIn: ReadonlySet<Currency> = new Set('XAG XAU XPD XPT XBA XBB XBC XBD XDR XSU XUA XTS XXX'.split(' '));

/** Currencies of ISO 4217 that are newer than the package's list of 2024. */
const newerCurrencies: readonly (readonly [Currency, number])[] = [['XCG', 2]];

/** The number of decimals of each currency. It must never change, since amounts are stored in minor units. */
const digitsByCurrency: ReadonlyMap<Currency, number> = new Map(
  [...currencyCodes.data.map(({ code, digits }) => [code, digits] as const), ...newerCurrencies].filter(
    ([code]) => !codesNotPaidIn.has(code),
  ),
);

/**
 * The number of decimals of a currency by ISO 4217: XOF 0, ETB 2, TND 3.
 * @throws InvalidMoney for an unknown code, or one that nobody pays in
 */
export function currencyDigits(currency: Currency): number {
  const digits = digitsByCurrency.get(currency);
  if (digits === undefined)
    throw new InvalidMoney(`"${currency.slice(0, 10)}" is not a currency of ISO 4217, such as ETB or XOF.`);
  return digits;
}

export const isCurrency = (code: string): boolean => digitsByCurrency.has(code);

/** Minor units in one major unit: 100 for ETB; a small integer, so exact. */
const minorUnits = (currency: Currency): number => 10 ** currencyDigits(currency);

/** @throws InvalidMoney when `minor` is not a safe integer */
export function money(minor: number, currency: Currency): Money {
  if (!Number.isSafeInteger(minor))
    throw new InvalidMoney(`${minor} minor units of ${currency} can't be kept exactly.`);
  // This turns -0 into 0.
  return { minor: minor === 0 ? 0 : minor, currency };
}

/** "1250.50", "ETB" → 125050 minor units. @throws InvalidMoney for more decimals than the currency has */
export function parseMoney(amount: string, currency: Currency): Money {
  const digits = currencyDigits(currency);
  if (!/^-?\d{1,15}(\.\d{1,6})?$/.test(amount))
    throw new InvalidMoney(`"${amount.slice(0, 40)}" is not an amount, such as "1250.50".`);
  const minor = new Decimal(amount).times(10 ** digits);
  if (!minor.isInteger()) throw new InvalidMoney(`${currency} has ${digits} decimals, "${amount}" has more.`);
  return money(minor.toNumber(), currency);
}

/** 125050 minor units of ETB → "1250.50". */
export const formatMoney = ({ minor, currency }: Money): string => {
  const digits = currencyDigits(currency);
  // An average may have a fraction of a minor unit, which is rounded.
  if (digits === 0 || !Number.isSafeInteger(minor)) return new Decimal(minor).div(10 ** digits).toFixed(digits);
  const figures = String(Math.abs(minor)).padStart(digits + 1, '0');
  return `${minor < 0 ? '-' : ''}${figures.slice(0, -digits)}.${figures.slice(-digits)}`;
};

/** An exact decimal amount in major units, rounded half away from zero to the currency's minor unit. */
export const roundMoney = (amount: Decimal, currency: Currency): Money =>
  money(amount.times(minorUnits(currency)).toDecimalPlaces(0, Decimal.ROUND_HALF_UP).toNumber(), currency);

/** The exact amount in major units. */
export const moneyToDecimal = ({ minor, currency }: Money): Decimal => new Decimal(minor).div(minorUnits(currency));

/** @throws InvalidMoney when currencies differ */
export const addMoney = (a: Money, b: Money): Money => money(a.minor + requireSameCurrency(a, b).minor, a.currency);

/** @throws InvalidMoney when currencies differ */
export const subtractMoney = (a: Money, b: Money): Money =>
  money(a.minor - requireSameCurrency(a, b).minor, a.currency);

export const negateMoney = ({ minor, currency }: Money): Money => money(-minor, currency);

export const sumMoney = (amounts: readonly Money[], currency: Currency): Money =>
  amounts.reduce(addMoney, money(0, currency));

/** The sum in minor units of amounts, items or lines that have the same currency. */
export const sumMinor = (entries: readonly { readonly minor: number }[]): number =>
  sumBy(entries, ({ minor }) => minor);

/** Like `sumMinor`, for entries that each have an `amount`. */
export const sumAmounts = (entries: readonly { readonly amount: Money }[]): number =>
  sumBy(entries, ({ amount }) => amount.minor);

function requireSameCurrency(a: Money, b: Money): Money {
  if (a.currency !== b.currency) throw new InvalidMoney(`${a.currency} and ${b.currency} can't be added.`);
  return b;
}
