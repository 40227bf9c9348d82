// Free goods come on top of the plan. If 110 kg come for the price of 100, members that ordered 60 and 40 kg take 66
// and 44 kg, and pay for 60 and 40.
import { allocateQuantity, Decimal, oncePerState, type EnterpriseId } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { FreeGoods } from '../events/billing';
import type { Round } from '../state';
import { createTieIds } from './ties';

/** Each member's part of the goods that are paid for. */
export const findPaidPlan = ({ allotted, replanned }: Round, article: string) =>
  replanned.get(article) ?? allotted.get(article);

type Quantities = Iterable<[EnterpriseId, Decimal | string]>;

function shareBy(
  round: Round,
  { article, ...free }: FreeGoods,
  weights: Quantities,
): Map<EnterpriseId, Decimal | undefined> {
  const parts = [...weights]
    .map(([member, weight]) => ({
      member,
      number: getOrThrow(round.baskets, member).number,
      weight: new Decimal(weight),
    }))
    .filter(({ weight }) => weight.gt(0));
  if (parts.length === 0) return new Map();
  const tieIdOf = createTieIds(
    round,
    parts.map(({ number }) => number),
  );
  const shares = parts.map(({ number, weight }) => ({ id: tieIdOf(number), weight }));
  const tieBreaker = { action: String(round.number), line: article };
  const quantities = allocateQuantity(new Decimal(free.quantity), shares, free.unitDecimals, tieBreaker);
  return new Map(parts.map(({ member, number }) => [member, quantities.get(tieIdOf(number))]));
}

/** If fewer goods are paid for than were ordered, the free ones make up for that first. */
function shareArticle(round: Round, free: FreeGoods): Map<EnterpriseId, Decimal | undefined> {
  const paid = findPaidPlan(round, free.article);
  const ordered = round.allotted.get(free.article);
  if (!free.fillsOrders || !paid || !ordered) return shareBy(round, free, paid ?? []);
  const filled = paid.mergeWith((left, right) => Decimal.max(left, right).toFixed(), ordered);
  const missing = filled.map((quantity, member) => Decimal.sub(quantity, paid.get(member, '0')));
  const rest = Decimal.sub(free.quantity, Decimal.sum(0, ...missing.values()));
  if (rest.lte(0)) {
    const withoutPart = paid.filter((quantity) => quantity !== '0').map(() => new Decimal(0));
    const withPart = [...shareBy(round, free, missing)].filter(([, part]) => part?.gt(0));
    return new Map([...withoutPart, ...withPart]);
  }
  const further = shareBy(round, { ...free, quantity: rest.toFixed() }, filled);
  return new Map([...further].map(([member, part]) => [member, part?.plus(missing.get(member, 0))]));
}

type Plan = NonNullable<ReturnType<typeof findPaidPlan>>;

/** The parts depend on the free goods, the plan and the baskets' places. Billing a member changes none of them. */
const shareOnce = oncePerState((free: FreeGoods) =>
  oncePerState((_plan: Plan) => oncePerState((_baskets: Round['baskets'], round: Round) => shareArticle(round, free))),
);

/** The member's part of an article's free goods. Undefined if there are none, or it has no part in the article. */
export function findFreePart(round: Round, member: EnterpriseId, article: string): Decimal | undefined {
  const free = round.receipt?.free?.get(article);
  if (!free) return undefined;
  const plan = findPaidPlan(round, article);
  return plan && shareOnce(free)(plan)(round.baskets, round).get(member);
}
