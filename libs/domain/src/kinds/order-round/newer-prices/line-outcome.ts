// What a newer list means for one line of a basket.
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

/** All that a unit can cost: its price at each of these sizes of the order, and its deposit. */
const costsOf = (article: Article, sizes: readonly Decimal[]): Decimal[] => [
  ...sizes.flatMap((size) => withAndWithoutTax(unitPriceAt(article.tiers, size), article.taxRate)),
  ...withAndWithoutTax(article.deposit, article.depositTaxRate),
];

/** Capitals, accents and blanks make no other article. */
const plain = (text: string): string =>
  text
    .normalize('NFD')
    .replaceAll(/[\u0300-\u036f\s]/g, '')
    .toLowerCase();

function compare(accepted: Article, offered: Article): LineOutcome | undefined {
  if (plain(accepted.unit) !== plain(offered.unit)) return 'RESIZED';
  const sizes = [...accepted.tiers, ...offered.tiers].map(({ from }) => new Decimal(from));
  const before = costsOf(accepted, sizes);
  const rises = costsOf(offered, sizes).map((cost, place) => cost.cmp(before[place] ?? 0));
  // A member may get up to 10 % more of weighed goods than it asked for.
  const isWeighedNow = accepted.unitDecimals === 0 && offered.unitDecimals > 0;
  if (isWeighedNow || plain(accepted.name) !== plain(offered.name)) return 'REPLACED';
  if (rises.includes(1)) return 'DEARER';
  return rises.includes(-1) ? 'CHEAPER' : undefined;
}

/** A cache, since up to 2,000 baskets have the same article. */
const compared = new WeakMap<Article, { readonly offered: Article; readonly outcome: LineOutcome | undefined }>();

function compareOnce(accepted: Article, offered: Article): LineOutcome | undefined {
  if (compared.get(accepted)?.offered !== offered)
    compared.set(accepted, { offered, outcome: compare(accepted, offered) });
  return compared.get(accepted)?.outcome;
}

const fitsStep = ({ quantity, most = quantity }: BasketLine, { step }: Article): boolean =>
  millionths(quantity) % millionths(step) === 0n && millionths(most) % millionths(step) === 0n;

/** Undefined if the line costs what it did. */
export function outcomeOf(line: BasketLine, accepted: Article, offered: Article | undefined): LineOutcome | undefined {
  if (!offered) return 'WITHDRAWN';
  if (offered.step !== accepted.step && !fitsStep(line, offered)) return 'RESIZED';
  return compareOnce(accepted, offered);
}
