// Calculates what follows if a basket is corrected after the order was placed. The changed articles are ordered anew,
// and are shared again among the baskets. The "plan" says how much of each article each member gets. The first hand-out
// or billing fixes the plan.
import { omit, union } from 'es-toolkit';
import { Map } from 'immutable';
import { Decimal, indexBy } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { RoundEvent } from '../events';
import type { Articles } from '../price-list/price-list';
import type { Basket, Round } from '../state';
import { allotmentEvents, isPlanFixed } from './allotment';
import { sumArticleDemands, orderedQuantity, priceOrderQuantities, type OrderFigures } from './order';
import { getOrderedQuantity, getReceivedQuantity, getPayableQuantity } from './quantities';
import { countDeliveredSteps } from './weighing';

export type BasketCorrection = Pick<Basket, 'enterpriseId' | 'lines'>;

/** The articles of which the member wants or accepts another quantity than its basket says. */
export function listChangedArticles({ baskets }: Round, { enterpriseId, lines }: BasketCorrection): string[] {
  const before = indexBy(baskets.get(enterpriseId)?.lines ?? [], 'article');
  const after = indexBy(lines, 'article');
  const describeQuantities = (basket: typeof before, code: string) => {
    const { quantity, most = quantity } = basket.get(code) ?? {};
    return `${quantity} ${most}`;
  };
  return union([...before.keys()], [...after.keys()]).filter(
    (code) => describeQuantities(before, code) !== describeQuantities(after, code),
  );
}

/** Returns the round with the corrected basket. If the plan is fixed, every member keeps its planned goods. */
export function withCorrectedLines(round: Round, correction: BasketCorrection): Round {
  const { enterpriseId, lines } = correction;
  const fixedCodes = isPlanFixed(round) ? listChangedArticles(round, correction) : [];
  // The correction allots these articles anew. An entry in `replanned` takes precedence, and so preserves the plan.
  const fixedPlans = Map(fixedCodes.map((code) => [code, round.allotted.get(code, Map<never, never>())]));
  return {
    ...round,
    baskets: round.baskets.set(enterpriseId, { ...getOrThrow(round.baskets, enterpriseId), lines }),
    replanned: fixedPlans.merge(round.replanned),
  };
}

/**
 * Replaces the order. The receipt stores only what differs from the order, so its differences are calculated again to
 * keep the received quantities as they were counted.
 */
export function withCorrectedOrder(round: Round, { lines, goods, freight, total }: OrderFigures): Round {
  if (!round.order) return round;
  const order = { ...round.order, lines: Map(indexBy(lines, 'article')), goods, freight, total };
  if (!round.receipt) return { ...round, order };
  // These are maps of Immutable.js by the articles' codes. The merged map is needed only for its keys.
  const affectedArticles = order.lines.merge(round.order.lines).merge(round.receipt.differences);
  const differences = affectedArticles
    .map((_line, code) => getReceivedQuantity(round, code))
    .filter((received, code) => received !== getOrderedQuantity({ order }, code));
  return { ...round, order, receipt: { ...round.receipt, differences } };
}

/**
 * Calculates the order after the correction. Only the quantities of the changed articles are calculated again. A case
 * that the coordinator had rounded up stays rounded up, and goods that have arrived stay ordered.
 */
export function calculateCorrectedOrder(round: Round, articles: Articles, correction: BasketCorrection): OrderFigures {
  const before = sumArticleDemands(round);
  const after = sumArticleDemands(withCorrectedLines(round, correction));
  const changedCodes = new Set(listChangedArticles(round, correction));
  return priceOrderQuantities(round, articles, after, (article) => {
    const ordered = new Decimal(getOrderedQuantity(round, article.code));
    if (!changedCodes.has(article.code)) return ordered;
    const { fillFrom } = round.terms;
    const demandBefore = before.get(article.code);
    // `fillFrom` is the share of a case that members have to accept for it to be ordered.
    const anyShareOfCase = '0';
    const quantityByTerms = orderedQuantity(article, demandBefore, fillFrom);
    const roundedUpQuantity = orderedQuantity(article, demandBefore, anyShareOfCase);
    const wasRoundedUp = quantityByTerms.lt(ordered) && roundedUpQuantity.eq(ordered);
    const neededShareOfCase = wasRoundedUp ? anyShareOfCase : fillFrom;
    const neededQuantity = orderedQuantity(article, after.get(article.code), neededShareOfCase);
    const arrivedSteps = round.receipt
      ? countDeliveredSteps(article, ordered.toFixed(), getPayableQuantity(round, article.code))
      : new Decimal(0);
    return Decimal.max(neededQuantity, arrivedSteps.times(article.step));
  });
}

/** Builds the events that share these articles anew: as ordered and, unless the plan is fixed, also as received. */
function reallotmentEvents(corrected: Round, articles: Articles, codes: readonly string[]): RoundEvent[] {
  const share = (round: Round, stage: 'ORDER' | 'RECEIPT') =>
    allotmentEvents({ ...round, allotting: { of: stage, articles: codes, done: 0 } }, articles);
  // Without its receipt, billing and hand-outs, the round is shared as it was right after the order.
  const roundAsOrdered = { ...omit(corrected, ['receipt', 'billing']), handOuts: corrected.handOuts.clear() };
  const isReplanned = corrected.receipt && !isPlanFixed(corrected);
  return [...share(roundAsOrdered, 'ORDER'), ...(isReplanned ? share(corrected, 'RECEIPT') : [])];
}

/**
 * Returns the round with the corrected basket and order, and the events that record the new order and the new shares.
 */
export function applyBasketCorrection(round: Round, articles: Articles, correction: BasketCorrection) {
  const { roundId, agreementId } = round;
  const order = calculateCorrectedOrder(round, articles, correction);
  const corrected = withCorrectedOrder(withCorrectedLines(round, correction), order);
  const events: RoundEvent[] = [
    { type: 'RoundOrderCorrected', data: { roundId, agreementId, ...order } },
    ...reallotmentEvents(corrected, articles, listChangedArticles(round, correction)),
  ];
  return { corrected, events };
}
