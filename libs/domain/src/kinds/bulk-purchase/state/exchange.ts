// Converts offers in another currency into the purchase's currency.
import { Decimal, money, moneyToDecimal, orThrow, type Currency, type Money } from '@jointly/kernel';
import { inMinor } from '../../../joint-action/amounts';
import type { Offer, Purchase } from './purchase';

export type Priced = Pick<Offer, 'tiers' | 'charges' | 'exchange'>;

/** The currency in which the supplier named its prices. */
export const offerCurrency = ({ tiers, exchange }: Priced, { currency }: Purchase): Currency =>
  exchange ? orThrow(tiers[0], 'the first price tier').unitPrice.currency : currency;

/**
 * Converts an amount into `currency`. A result beyond the safe integers is capped, so that nothing throws here. The
 * purchase's limit on amounts then refuses it.
 */
export function atRate(amount: Money, rate: string, currency: Currency): Money {
  const minor = inMinor(moneyToDecimal(amount).times(rate), currency).round();
  return money(minor.clamp(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER).toNumber(), currency);
}

/**
 * The offer in the purchase's currency, at its recorded rate. Prices are rounded up to 6 decimals.
 */
export function inPurchaseCurrency<Stated extends Priced>(offer: Stated, purchase: Purchase): Stated {
  const { currency } = purchase;
  const { tiers, charges, exchange } = offer;
  if (!exchange || offerCurrency(offer, purchase) === currency) return offer;
  const convertPrice = (amount: string): string =>
    new Decimal(amount).times(exchange.rate).toDecimalPlaces(6, Decimal.ROUND_UP).toFixed();
  return {
    ...offer,
    tiers: tiers.map(({ from, unitPrice }) => ({
      from,
      unitPrice: { amount: convertPrice(unitPrice.amount), currency },
    })),
    charges: charges.map(({ kind, amount }) => ({ kind, amount: atRate(amount, exchange.rate, currency) })),
  };
}
