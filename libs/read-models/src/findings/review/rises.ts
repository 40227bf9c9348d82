// Compares prices with earlier ones.
import type { Currency } from '@jointly/kernel';
import { median, orderBy } from 'es-toolkit';

/** The price and the price alone. One that is not known is zero. */
export type Prices = readonly number[];

export interface PriceChange {
  readonly name: string;
  readonly before: number;
  readonly after: number;
  readonly isPriceAlone: boolean;
}

/** How some prices changed: those that rose most, and the factor of the middle one. */
export interface Rise {
  readonly steepest: readonly PriceChange[];
  readonly usual: number;
  readonly currency: Currency;
}

const mostNamed = 10;

export const factorOf = ({ before, after }: PriceChange): number => after / before;

/** Undefined if no price can be compared with an earlier one. */
export function findRise(
  articles: readonly { readonly name: string; readonly before: Prices | undefined; readonly after: Prices }[],
  currency: Currency,
): Rise | undefined {
  const changes = articles.flatMap(({ name, before: earlier, after: prices }) =>
    prices.flatMap((after, place) => {
      const before = earlier?.[place];
      return after && before ? { name, before, after, isPriceAlone: place > 0 } : [];
    }),
  );
  if (changes.length === 0) return undefined;
  const steepest = orderBy(changes, [factorOf], ['desc']).slice(0, mostNamed);
  return { steepest, usual: median(changes.map(factorOf)), currency };
}
