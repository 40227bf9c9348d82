// What a member agreed to take, and when it has to sign a slip for more.
import { compact, sumBy } from 'es-toolkit';
import { Decimal, indexBy, sumDecimalsBy, type EnterpriseId } from '@jointly/kernel';
import type { ArticleQuantity } from '../events/billing';
import { listPriceOf, minorAt } from '../price-list/article';
import type { Articles } from '../price-list/price-list';
import { isInOrder, type Basket, type MemberBill, type Round } from '../state';
import { plannedFor, takenOf } from './quantities';
import { heaviestFor } from './weighing';

/** The most that a basket accepts of each article. One that is not in the order accepts nothing. */
export const acceptedIn = (basket: Basket | undefined): Map<string, string> =>
  new Map((isInOrder(basket) ? basket.lines : []).map(({ article, quantity, most = quantity }) => [article, most]));

/** Makes the function that gives the part of a quantity that a member has not agreed to, in its basket or on a slip. */
export function unsignedBy(round: Round, member: EnterpriseId): (article: string, quantity: string) => Decimal {
  const accepted = acceptedIn(round.baskets.get(member));
  return (article, quantity) => {
    if (quantity === accepted.get(article)) return new Decimal(0);
    const { quantity: handedOut = '0', unsigned = '0' } = round.handOuts.get(member)?.get(article) ?? {};
    const agreed = Decimal.max(accepted.get(article) ?? 0, new Decimal(handedOut).minus(unsigned));
    return Decimal.max(0, new Decimal(quantity).minus(agreed));
  };
}

/** The parts of these new quantities that the member has not agreed to. */
export function unsignedParts(round: Round, member: EnterpriseId, lines: readonly ArticleQuantity[]) {
  const unsignedOf = unsignedBy(round, member);
  return lines
    .map(({ article, quantity }) => ({ article, quantity: unsignedOf(article, quantity).toFixed() }))
    .filter(({ quantity }) => quantity !== '0');
}

/**
 * The first of these new quantities for which the member has to sign. That is one that raises its excess, if its whole
 * unsigned excess in the round then reaches `slipFrom` at list prices. 10 % more of weighed goods are no excess.
 * An article of the round counts with its deposit, which nobody has approved either.
 */
export function findLineToSign(
  round: Round,
  articles: Articles,
  member: EnterpriseId,
  lines: readonly ArticleQuantity[],
): ArticleQuantity | undefined {
  const accepted = acceptedIn(round.baskets.get(member));
  const unsignedOf = unsignedBy(round, member);
  const excessOf = ({ article: code, quantity }: ArticleQuantity): Decimal => {
    const heaviest = heaviestFor(articles.get(code)!, accepted.get(code) ?? '0');
    const allowed = Decimal.max(heaviest, plannedFor(round, member, code));
    return new Decimal(quantity).minus(allowed).clamp(0, unsignedOf(code, quantity));
  };
  const earlier = [...(round.handOuts.get(member) ?? [])].map(([article, { quantity }]) => ({ article, quantity }));
  const standing = [...indexBy([...earlier, ...lines], 'article').values()];
  const value = sumBy(standing, (line) => {
    const article = articles.get(line.article)!;
    const deposit = round.extras?.has(line.article) ? article.deposit : undefined;
    return sumBy(compact([listPriceOf(article), deposit]), (price) => minorAt(price, excessOf(line)));
  });
  if (value < (round.terms.slipFrom?.minor ?? 0)) return undefined;
  return lines.find(
    (line) => excessOf(line).gt(0) && new Decimal(line.quantity).gt(takenOf(round, member, line.article)),
  );
}

/**
 * The part of a member's whole bill that is for goods that it did not agree to, in minor units. They carry their part
 * of all that is not billed by article, such as freight.
 */
export function unsignedAmount(
  round: Round,
  articles: Articles,
  member: EnterpriseId,
  { lines, sums }: Pick<MemberBill, 'lines' | 'sums'>,
): number {
  const unsignedOf = unsignedBy(round, member);
  const values = lines.flatMap(({ code, quantity, minor }) => {
    if (code === undefined || minor <= 0) return [];
    const whole = Decimal.sum(1, articles.get(code)!.taxRate).times(minor);
    return { whole, unsigned: whole.times(unsignedOf(code, quantity!)).div(quantity!) };
  });
  // Empties that the member returned don't make these goods cheaper.
  const charged = sums.total - sumBy(lines, ({ kind, minor }) => (kind === 'EMPTIES' ? minor : 0));
  const sumOf = (part: 'whole' | 'unsigned') => sumDecimalsBy(values, (value) => value[part]);
  return values.length === 0 ? 0 : sumOf('unsigned').times(charged).div(sumOf('whole')).round().toNumber();
}
