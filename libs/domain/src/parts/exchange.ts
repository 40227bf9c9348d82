// Amounts in another currency than the association's, and the rates by which they count in its books.
import { Type, type Static } from '@sinclair/typebox';
import { described, isCurrency, named, optional, orThrow, type Decimal, type Refusal } from '@jointly/kernel';
import { unitPriceSchema } from '../framework/price';
import { refusal } from '../framework/refusals';
import { currencySchema, instantSchema, nameSchema, objectSchema } from '../framework/schemas';

const rateSchema = Type.String({
  title: 'Decimal',
  pattern: orThrow(unitPriceSchema.properties.amount.pattern, 'the pattern of a unit price'),
  must: 'be a rate above zero, such as "57.25", with 6 decimals at most',
});

export const exchangeSchema = named(
  'ExchangeRate',
  'The rate by which amounts in another currency are compared and paid. It is fixed when it is recorded.',
  objectSchema({
    rate: described(rateSchema, 'What one unit of that currency costs in the association’s currency.'),
    source: described(nameSchema, 'Who published the rate.'),
    publishedAt: optional(instantSchema, 'The date that the source gives for the rate. Null if it was not stated.'),
  }),
);
export type Exchange = Static<typeof exchangeSchema>;

export const foreignCurrencySchema = named(
  'ForeignCurrency',
  'Another currency, with its rate.',
  objectSchema({ currency: described(currencySchema, 'The currency, ISO 4217.'), ...exchangeSchema.properties }),
);

export type ForeignCurrency = Static<typeof foreignCurrencySchema>;

/** The schema accepts any three capitals, since events of earlier releases may have such a code. */
export const unknownCurrencyRefusal = (foreign: ForeignCurrency | undefined, field: string): Refusal | undefined =>
  foreign && !isCurrency(foreign.currency) ? refusal('UNKNOWN_CURRENCY', { field: `${field}.currency` }) : undefined;

/** Converts an amount in major units to the books' currency. Without a rate, the amount is in that currency already. */
export const toBookCurrency = (amount: Decimal, exchange: Pick<Exchange, 'rate'> | undefined): Decimal =>
  amount.times(exchange?.rate ?? 1);
