// Decides what a newer price list means for one line of a basket. It compares the article as the member accepted it
// with the article as the newer list offers it.
import { Decimal } from '@jointly/kernel';
import type { UnitPrice } from '../../../framework/price';
import { unitPriceAt } from '../../../parts/tiers';
import type { LineChange, LineOutcome } from '../events/newer-prices';
import type { BasketLine } from '../events/ordering';
import type { Article } from '../price-list/article';
import { millionths } from '../price-list/millionths';

export const stillCounts = ({ outcome }: Pick<LineChange, 'outcome'>): boolean =>
  outcome === 'CHEAPER' || outcome === 'RESTORED';

export const needsYes = ({ outcome }: Pick<LineChange, 'outcome'>): boolean =>
  outcome === 'DEARER' || outcome === 'REPLACED';

const withAndWithoutTax = (price: UnitPrice | undefined, taxRate = '0'): Decimal[] =>
  ['0', taxRate].map((rate) => new Decimal(rate).plus(1).times(price?.amount ?? 0));

/**
 * Lists every amount that a unit can cost: its price at each of these order sizes, and its deposit, without and with
 * tax.
 */
const listUnitCosts = (article: Article, sizes: readonly Decimal[]): Decimal[] => [
  ...sizes.flatMap((size) => withAndWithoutTax(unitPriceAt(article.tiers, size), article.taxRate)),
  ...withAndWithoutTax(article.deposit, article.depositTaxRate),
];

/**
 * Removes accents (the combining marks U+0300 to U+036F), blanks and capitals. Texts that differ only in these name the
 * same goods.
 */
const normalize = (text: string): string =>
  text
    .normalize('NFD')
    .replaceAll(/[\u0300-\u036f\s]/g, '')
    .toLowerCase();

function compare(acceptedArticle: Article, offered: Article): LineOutcome | undefined {
  if (normalize(acceptedArticle.unit) !== normalize(offered.unit)) return 'RESIZED';
  const sizes = [...acceptedArticle.tiers, ...offered.tiers].map(({ from }) => new Decimal(from));
  const acceptedCosts = listUnitCosts(acceptedArticle, sizes);
  // Each comparison is 1 if the cost rises, and -1 if it falls.
  const comparisons = listUnitCosts(offered, sizes).map((cost, index) => cost.cmp(acceptedCosts[index] ?? 0));
  // A member may get up to 10 % more of weighed goods than it asked for.
  const isWeighedNow = acceptedArticle.unitDecimals === 0 && offered.unitDecimals > 0;
  if (isWeighedNow || normalize(acceptedArticle.name) !== normalize(offered.name)) return 'REPLACED';
  if (comparisons.includes(1)) return 'DEARER';
  return comparisons.includes(-1) ? 'CHEAPER' : undefined;
}

/** Remembers the last comparison of each accepted article, since up to 2,000 baskets have the same article. */
const lastComparisons = new WeakMap<
  Article,
  { readonly offered: Article; readonly outcome: LineOutcome | undefined }
>();

function compareOnce(acceptedArticle: Article, offered: Article): LineOutcome | undefined {
  const cached = lastComparisons.get(acceptedArticle);
  if (cached?.offered === offered) return cached.outcome;
  const outcome = compare(acceptedArticle, offered);
  lastComparisons.set(acceptedArticle, { offered, outcome });
  return outcome;
}

const fitsStep = ({ quantity, most = quantity }: BasketLine, { step }: Article): boolean =>
  millionths(quantity) % millionths(step) === 0n && millionths(most) % millionths(step) === 0n;

/** Returns what the newer list means for the line, or undefined if the line costs what it did before. */
export function judgeBasketLine(
  line: BasketLine,
  acceptedArticle: Article,
  offered: Article | undefined,
): LineOutcome | undefined {
  if (!offered) return 'WITHDRAWN';
  if (offered.step !== acceptedArticle.step && !fitsStep(line, offered)) return 'RESIZED';
  return compareOnce(acceptedArticle, offered);
}
