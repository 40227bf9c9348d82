// Shares the goods that a supplier adds free of charge. They come on top of the "plan", which is each member's part of
// the goods that are paid for. If 110 kg come for the price of 100, members that ordered 60 and 40 kg take 66 and 44
// kg, and pay for 60 and 40.
import { allocateQuantity, Decimal, oncePerState, type EnterpriseId } from '@jointly/kernel';
import { divideFreeGoods, type Weights } from '../../../billing/free-goods';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { FreeGoods } from '../events/billing';
import type { Round } from '../state';
import { createTieIds } from './ties';

/** `allotted` is the plan for the order. `replanned` replaces it if another quantity arrived. */
export const findPaidPlan = ({ allotted, replanned }: Round, article: string) =>
  replanned.get(article) ?? allotted.get(article);

/** Divides a quantity of an article. The numbers of the baskets decide who gets an odd piece. */
function shareByWeights(round: Round, { article, unitDecimals }: FreeGoods, quantity: Decimal, weights: Weights) {
  const numberOf = ({ id }: Weights[number]) => getOrThrow(round.baskets, id).number;
  const tieIdOf = createTieIds(round, weights.map(numberOf));
  const shares = weights.map((member) => ({ id: tieIdOf(numberOf(member)), weight: member.weight }));
  const parts = allocateQuantity(quantity, shares, unitDecimals, { action: String(round.number), line: article });
  return new Map(weights.map((member) => [member.id, parts.get(tieIdOf(numberOf(member)))]));
}

/**
 * The free part of each member that gets any of the article. With `fillsOrders`, free goods first go to the members
 * that would get less than was ordered for them. Receipts up to release 0.6 lack that flag.
 */
function shareArticle(round: Round, free: FreeGoods, plan: Plan): Map<EnterpriseId, Decimal> {
  const ordersToFill = free.fillsOrders && round.allotted.get(free.article);
  const members = [...plan.merge(ordersToFill ?? plan).keys()];
  const orders = members.map((id) => ({ id, paid: plan.get(id, '0'), ordered: ordersToFill?.get(id) }));
  const parts = divideFreeGoods(new Decimal(free.quantity), orders, (quantity, weights) =>
    shareByWeights(round, free, quantity, weights),
  );
  const takers = orders.filter(({ id, paid }) => Number(paid) > 0 || parts.get(id)?.gt(0));
  return new Map(takers.map(({ id }) => [id, parts.get(id) ?? new Decimal(0)]));
}

type Plan = NonNullable<ReturnType<typeof findPaidPlan>>;

/** Caches the parts until the free goods, the plan or the baskets change. Billing a member changes none of them. */
const shareOnce = oncePerState((free: FreeGoods) =>
  oncePerState((plan: Plan) =>
    oncePerState((_baskets: Round['baskets'], round: Round) => shareArticle(round, free, plan)),
  ),
);

/** The member's part of an article's free goods. Undefined if there are none, or it has no part in the article. */
export function findFreePart(round: Round, member: EnterpriseId, article: string): Decimal | undefined {
  const free = round.receipt?.free?.get(article);
  if (!free) return undefined;
  const plan = findPaidPlan(round, article);
  return plan && shareOnce(free)(plan)(round.baskets, round).get(member);
}
