// What a member agreed to take, and when it has to sign a slip for more.
import { sumBy } from 'es-toolkit';
import { Decimal, indexBy, type EnterpriseId } from '@jointly/kernel';
import type { ArticleQuantity } from '../events/billing';
import { listPriceOf, minorAt } from '../price-list/article';
import type { Articles } from '../price-list/price-list';
import { isInOrder, type MemberBill, type Round } from '../state';
import { plannedFor, takenOf } from './allotment';
import { heaviestFor } from './weighing';

/** Makes the function that gives the most that a member's basket accepts of an article. */
function acceptedBy({ baskets }: Round, member: EnterpriseId): (article: string) => string {
  const basket = baskets.get(member);
  const lines = indexBy(isInOrder(basket) ? basket.lines : [], 'article');
  return (article) => lines.get(article)?.most ?? lines.get(article)?.quantity ?? '0';
}

/** Makes the function that gives the most that a member agreed to take of an article, in its basket or on a slip. */
export function agreedBy(round: Round, member: EnterpriseId): (article: string) => Decimal {
  const accepted = acceptedBy(round, member);
  return (article) => {
    const { quantity = '0', unsigned = '0' } = round.handOuts.get(member)?.get(article) ?? {};
    return Decimal.max(accepted(article), new Decimal(quantity).minus(unsigned));
  };
}

/** The parts of these new quantities that the member has not agreed to. */
export function unsignedParts(round: Round, member: EnterpriseId, lines: readonly ArticleQuantity[]) {
  const agreed = agreedBy(round, member);
  return lines.flatMap(({ article, quantity }) =>
    agreed(article).lt(quantity) ? { article, quantity: new Decimal(quantity).minus(agreed(article)).toFixed() } : [],
  );
}

/**
 * The first of these new quantities for which the member has to sign. That is one that raises its excess, if its whole
 * unsigned excess in the round then reaches `slipFrom` at list prices. 10 % more of weighed goods are no excess.
 */
export function findLineToSign(
  round: Round,
  articles: Articles,
  member: EnterpriseId,
  lines: readonly ArticleQuantity[],
): ArticleQuantity | undefined {
  const [accepted, agreed] = [acceptedBy(round, member), agreedBy(round, member)];
  const excessOf = ({ article: code, quantity }: ArticleQuantity): Decimal => {
    const heaviest = heaviestFor(articles.get(code)!, accepted(code));
    const allowed = Decimal.max(heaviest, agreed(code), plannedFor(round, member, code));
    return Decimal.max(0, new Decimal(quantity).minus(allowed));
  };
  const earlier = [...(round.handOuts.get(member) ?? [])].map(([article, { quantity }]) => ({ article, quantity }));
  const standing = [...indexBy([...earlier, ...lines], 'article').values()];
  const value = sumBy(standing, (line) => minorAt(listPriceOf(articles.get(line.article)!), excessOf(line)));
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
  const agreed = agreedBy(round, member);
  const values = lines.flatMap(({ code, quantity, minor }) => {
    if (code === undefined || minor <= 0) return [];
    const whole = Decimal.sum(1, articles.get(code)!.taxRate).times(minor);
    return { whole, unsigned: whole.times(Decimal.max(0, agreed(code).negated().plus(quantity!))).div(quantity!) };
  });
  // Empties that the member returned don't make these goods cheaper.
  const charged = sums.total - sumBy(lines, ({ kind, minor }) => (kind === 'EMPTIES' ? minor : 0));
  const sumOf = (part: 'whole' | 'unsigned') => Decimal.sum(0, ...values.map((value) => value[part]));
  return values.length === 0 ? 0 : sumOf('unsigned').times(charged).div(sumOf('whole')).round().toNumber();
}
