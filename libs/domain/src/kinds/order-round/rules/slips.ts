// A member agrees to quantities with its basket. If it takes more at the hand-out, it signs a slip. Small excesses need
// no slip. They are billed all the same, but marked as "unsigned".
import { sumBy } from 'es-toolkit';
import { Decimal, indexBy, orThrow, sumDecimalsBy, type EnterpriseId } from '@jointly/kernel';
import { isAtMost } from '../../../framework/decimal-texts';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { BilledLine } from '../../../invoices/content';
import type { ArticleQuantity } from '../events/billing';
import { listPriceOf, minorAt } from '../price-list/article';
import type { Articles } from '../price-list/price-list';
import { isInOrder, type Basket, type MemberBill, type Round } from '../state';
import { plannedFor, getTakenQuantity } from './quantities';
import { heaviestFor } from './weighing';
import { findFreePart } from './free-goods';

const zero = new Decimal(0);

/** Lists the most that a basket accepts of each article. A basket that is not in the order accepts nothing. */
export function listAcceptedQuantities(basket: Basket | undefined): Map<string, string> {
  const lines = isInOrder(basket) ? basket.lines : [];
  return new Map(lines.map(({ article, quantity, most = quantity }) => [article, most]));
}

/** Makes the function that gives the part of a quantity that a member has not agreed to, in its basket or on a slip. */
export function createUnsignedMeter(
  round: Round,
  member: EnterpriseId,
): (article: string, quantity: string) => Decimal {
  const acceptedQuantities = listAcceptedQuantities(round.baskets.get(member));
  return (article, quantity) => {
    if (isAtMost(quantity, acceptedQuantities.get(article) ?? '0')) return zero;
    const { quantity: handedOut = '0', unsigned = '0' } = round.handOuts.get(member)?.get(article) ?? {};
    const agreedAtHandOut = new Decimal(handedOut).minus(unsigned);
    const withFreeGoods = Decimal.sum(acceptedQuantities.get(article) ?? 0, findFreePart(round, member, article) ?? 0);
    const agreedQuantity = Decimal.max(withFreeGoods, agreedAtHandOut);
    return Decimal.max(0, new Decimal(quantity).minus(agreedQuantity));
  };
}

/** The parts of these new quantities that the member has not agreed to. */
export function unsignedParts(round: Round, member: EnterpriseId, lines: readonly ArticleQuantity[]) {
  const measureUnsigned = createUnsignedMeter(round, member);
  return lines
    .map(({ article, quantity }) => ({ article, quantity: measureUnsigned(article, quantity).toFixed() }))
    .filter(({ quantity }) => quantity !== '0');
}

/**
 * Finds the first of these new quantities for which the member has to sign. It has to sign once all its unsigned
 * excesses in the round are worth `slipFrom` at list prices, and then for each line that raises an excess. 10 % more of
 * weighed goods are no excess. An unlisted article counts with its deposit, since nobody has approved that either.
 */
export function findLineToSign(
  round: Round,
  articles: Articles,
  member: EnterpriseId,
  lines: readonly ArticleQuantity[],
): ArticleQuantity | undefined {
  const acceptedQuantities = listAcceptedQuantities(round.baskets.get(member));
  const measureUnsigned = createUnsignedMeter(round, member);
  const measureExcess = ({ article: code, quantity }: ArticleQuantity): Decimal => {
    const heaviest = heaviestFor(getOrThrow(articles, code), acceptedQuantities.get(code) ?? '0');
    const quantityWithoutSlip = Decimal.max(heaviest, plannedFor(round, member, code));
    const excess = new Decimal(quantity).minus(quantityWithoutSlip);
    // What the member has signed for already is no excess.
    const unsignedQuantity = measureUnsigned(code, quantity);
    return excess.clamp(0, unsignedQuantity);
  };
  const earlierLines = [...(round.handOuts.get(member) ?? [])].map(([article, { quantity }]) => ({
    article,
    quantity,
  }));
  // A new line replaces the earlier line of its article.
  const latestLineByArticle = indexBy([...earlierLines, ...lines], 'article');
  const excessValue = sumBy([...latestLineByArticle.values()], (line) => {
    const article = getOrThrow(articles, line.article);
    const excess = measureExcess(line);
    const isUnlisted = round.extras?.has(line.article);
    const depositValue = isUnlisted && article.deposit ? minorAt(article.deposit, excess) : 0;
    return minorAt(listPriceOf(article), excess) + depositValue;
  });
  const valueThatNeedsSlip = round.terms.slipFrom?.minor ?? 0;
  if (excessValue < valueThatNeedsSlip) return undefined;

  const isMoreThanBefore = ({ article, quantity }: ArticleQuantity): boolean =>
    new Decimal(quantity).gt(getTakenQuantity(round, member, article));
  return lines.find((line) => measureExcess(line).gt(0) && isMoreThanBefore(line));
}

/**
 * Calculates the part of a member's whole bill that is for goods that it did not agree to, in minor units. These goods
 * carry their proportional part of the charges that belong to no article, such as freight.
 */
export function unsignedAmount(
  round: Round,
  articles: Articles,
  member: EnterpriseId,
  { lines, sums }: Pick<MemberBill, 'lines' | 'sums'>,
): number {
  const measureUnsigned = createUnsignedMeter(round, member);
  const hasUnsignedPart = ({ code, quantity = '0' }: BilledLine) =>
    code !== undefined && !measureUnsigned(code, quantity).isZero();
  if (!lines.some(hasUnsignedPart)) return 0;
  const grossValues = lines.flatMap((line) => {
    const { code, minor } = line;
    if (code === undefined || minor <= 0) return [];
    const quantity = orThrow(line.quantity, 'the quantity of a billed article');
    const taxFactor = Decimal.sum(1, getOrThrow(articles, code).taxRate);
    const whole = taxFactor.times(minor);
    return { whole, unsigned: whole.times(measureUnsigned(code, quantity)).div(quantity) };
  });
  if (grossValues.length === 0) return 0;
  const wholeValue = sumDecimalsBy(grossValues, ({ whole }) => whole);
  const unsignedValue = sumDecimalsBy(grossValues, ({ unsigned }) => unsigned);
  // Empties that the member returned don't make these goods cheaper.
  const chargedTotal = sums.total - sumBy(lines, ({ kind, minor }) => (kind === 'EMPTIES' ? minor : 0));
  return unsignedValue.times(chargedTotal).div(wholeValue).round().toNumber();
}
