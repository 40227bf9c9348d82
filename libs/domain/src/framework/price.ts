import { Type, type Static } from '@sinclair/typebox';
import {
  currencyDigits,
  Decimal,
  InvalidMoney,
  money,
  type Currency,
  type Money,
  type Quantity,
} from '@jointly/kernel';
import { roundedProduct } from './decimal-texts';
import { currencySchema } from './schemas';

/**
 * The price of one unit, as a canonical decimal string in major units with at most 6 decimals. A kilogram or a gram may
 * cost less than the smallest coin of a currency. An amount is rounded only once, after the price was multiplied by the
 * quantity.
 */
export const unitPriceSchema = Type.Object(
  { amount: Type.String({ pattern: '^(?!0$)(0|[1-9]\\d{0,11})(\\.\\d{0,5}[1-9])?$' }), currency: currencySchema },
  {
    title: 'UnitPrice',
    must: 'be a price above zero, such as "84.5", with 6 decimals at most, in a currency of ISO 4217',
    additionalProperties: false,
  },
);
export type UnitPrice = Static<typeof unitPriceSchema>;

/**
 * Makes a price in canonical form: the amount "84.50" becomes "84.5".
 * @throws InvalidMoney when the amount is no positive decimal or the currency is unknown
 */
export function unitPrice(amount: string, currency: Currency): UnitPrice {
  // This call throws for an unknown currency.
  currencyDigits(currency);
  const isDecimal = /^\d{1,12}(\.\d{1,6})?$/.test(amount);
  if (!isDecimal || new Decimal(amount).isZero())
    throw new InvalidMoney(
      `"${amount.slice(0, 40)}" is not a price: positive, with at most 6 decimals, such as "84.5".`,
    );
  return { amount: new Decimal(amount).toFixed(), currency };
}

/** An amount in minor units, divided by a quantity. It is rounded up to two more decimals than the currency has. */
export function pricePerUnit(minor: Decimal, quantity: Decimal, currency: Currency): UnitPrice {
  const digits = currencyDigits(currency);
  const price = minor.div(quantity).div(new Decimal(10).pow(digits));
  return { amount: price.toDecimalPlaces(Math.min(6, digits + 2), Decimal.ROUND_UP).toFixed(), currency };
}

/** price × quantity in major units, exact. */
export const priceTimes = (price: UnitPrice, quantity: Decimal): Decimal => new Decimal(price.amount).times(quantity);

/** price × quantity in minor units, exact. */
export const exactAmount = (price: UnitPrice, quantity: Quantity): Decimal =>
  priceTimes(price, new Decimal(quantity.value)).times(10 ** currencyDigits(price.currency));

/** price × quantity, rounded down to the minor unit, so that rounding never raises a member's maximum. */
export const amountRoundedDown = (price: UnitPrice, quantity: Quantity): Decimal =>
  exactAmount(price, quantity).floor();

/** price × quantity, rounded to the minor unit. */
export const amountAt = (price: UnitPrice, quantity: Quantity): Money =>
  money(roundedProduct(10 ** currencyDigits(price.currency), price.amount, quantity.value), price.currency);
