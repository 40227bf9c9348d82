// No basket counts for more of an article than all members can get. Otherwise a huge quantity would win a larger share.
import { Decimal } from '@jointly/kernel';
import type { BasketLine } from '../events/ordering';
import type { Article } from '../price-list/article';
import type { Articles } from '../price-list/price-list';

/** Cuts a quantity to the whole steps within the article's limit. */
export function cutToLimit({ limit, step }: Article, quantity: string): string {
  if (limit === undefined) return quantity;
  return Decimal.min(quantity, new Decimal(limit).divToInt(step).times(step)).toFixed();
}

/** Cuts each line to its article's limit, and leaves out the articles that are sold out. */
export const cutToLimits = (articles: Articles, lines: readonly BasketLine[]): BasketLine[] =>
  lines.flatMap((line) => {
    const article = articles.get(line.article);
    if (article?.limit === undefined) return line;
    const quantity = cutToLimit(article, line.quantity);
    const most = cutToLimit(article, line.most ?? line.quantity);
    return most === '0' ? [] : { article: line.article, quantity, ...(most !== quantity && { most }) };
  });
