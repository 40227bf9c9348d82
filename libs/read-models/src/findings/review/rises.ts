// Compares the prices of articles with their earlier prices, so that the auditor's review can mark steep rises.
import type { Currency } from '@jointly/kernel';
import { median, orderBy } from 'es-toolkit';

/** Two unit prices: first what members pay together, then what a member would pay alone. An unknown price is zero. */
export type Prices = readonly number[];

export interface PriceChange {
  readonly name: string;
  readonly before: number;
  readonly after: number;
  readonly isPriceAlone: boolean;
}

/** How some prices changed. `steepest` has the largest rises. `usual` is the median of new price over old price. */
export interface Rise {
  readonly steepest: readonly PriceChange[];
  readonly usual: number;
  readonly currency: Currency;
}

const mostListedChanges = 10;

export const calculateRiseFactor = ({ before, after }: PriceChange): number => after / before;

/** Returns how the articles' prices changed, or undefined if no price can be compared with an earlier one. */
export function findRise(
  articles: readonly { readonly name: string; readonly before: Prices | undefined; readonly after: Prices }[],
  currency: Currency,
): Rise | undefined {
  const changes: PriceChange[] = [];
  for (const article of articles) {
    for (const [index, after] of article.after.entries()) {
      const before = article.before?.[index];
      if (before && after) changes.push({ name: article.name, before, after, isPriceAlone: index > 0 });
    }
  }
  if (changes.length === 0) return undefined;
  const steepest = orderBy(changes, [calculateRiseFactor], ['desc']).slice(0, mostListedChanges);
  return { steepest, usual: median(changes.map(calculateRiseFactor)), currency };
}
