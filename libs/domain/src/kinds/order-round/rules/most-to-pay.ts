import { money, type Money } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import { sumWithTax } from '../../../invoices/content';
import type { BasketLine } from '../events/ordering';
import type { Articles } from '../price-list/price-list';
import type { Round } from '../state';
import { cutToLimits } from './article-limits';
import { highestAmounts } from './order';
import { heaviestFor } from './weighing';

/** The most that a basket can cost with tax, even if its weighed goods are as heavy as the member has to accept. */
export function calculateMostToPay(round: Round, articles: Articles, lines: readonly BasketLine[]): Money {
  const heaviestLines = cutToLimits(articles, lines).map(({ article, quantity, most = quantity }) => ({
    article,
    quantity: heaviestFor(getOrThrow(articles, article), most).toFixed(),
  }));
  return money(sumWithTax(highestAmounts(round, articles, heaviestLines)), round.currency);
}
