// What follows from a basket that is corrected after the order: the order, the members' parts and the leftovers.
import { omit, union } from 'es-toolkit';
import { Map } from 'immutable';
import { Decimal, indexBy } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { RoundEvent } from '../events';
import type { Articles } from '../price-list/price-list';
import type { Basket, Round } from '../state';
import { allotmentEvents, isPlanFixed } from './allotment';
import { demandsIn, orderedQuantity, orderWith, type OrderFigures } from './order';
import { orderedOf, receivedOf } from './quantities';
import { stepsIn } from './weighing';

export type BasketCorrection = Pick<Basket, 'enterpriseId' | 'lines'>;

/** The articles of which the member wants or accepts another quantity than its basket says. */
export function changedArticles({ baskets }: Round, { enterpriseId, lines }: BasketCorrection): string[] {
  const before = indexBy(baskets.get(enterpriseId)?.lines ?? [], 'article');
  const after = indexBy(lines, 'article');
  const wishIn = (basket: typeof before, code: string) => {
    const { quantity, most = quantity } = basket.get(code) ?? {};
    return `${quantity} ${most}`;
  };
  return union([...before.keys()], [...after.keys()]).filter((code) => wishIn(before, code) !== wishIn(after, code));
}

/** Once goods were handed out or billed, everybody keeps the plan that they have. */
export function withCorrectedLines(round: Round, correction: BasketCorrection): Round {
  const { enterpriseId, lines } = correction;
  const kept = isPlanFixed(round) ? changedArticles(round, correction) : [];
  return {
    ...round,
    baskets: round.baskets.set(enterpriseId, { ...getOrThrow(round.baskets, enterpriseId), lines }),
    replanned: Map(kept.map((code) => [code, round.allotted.get(code, Map<never, never>())])).merge(round.replanned),
  };
}

/** What has arrived stays as it was counted, although the receipt lists only what differs from the order. */
export function withCorrectedOrder(round: Round, { lines, goods, freight, total }: OrderFigures): Round {
  if (!round.order) return round;
  const order = { ...round.order, lines: Map(indexBy(lines, 'article')), goods, freight, total };
  if (!round.receipt) return { ...round, order };
  const differences = order.lines
    .merge(round.order.lines)
    .merge(round.receipt.differences)
    .map((_line, code) => receivedOf(round, code))
    .filter((received, code) => received !== orderedOf({ order }, code));
  return { ...round, order, receipt: { ...round.receipt, differences } };
}

/** Only the changed articles are ordered anew. A case that was rounded up still is, and goods that have arrived stay ordered. */
export function followingOrder(round: Round, articles: Articles, correction: BasketCorrection): OrderFigures {
  const before = demandsIn(round);
  const after = demandsIn(withCorrectedLines(round, correction));
  const changed = new Set(changedArticles(round, correction));
  return orderWith(round, articles, after, (article) => {
    const ordered = new Decimal(orderedOf(round, article.code));
    if (!changed.has(article.code)) return ordered;
    const casesFor = (demands: typeof before, from: string) =>
      orderedQuantity(article, demands.get(article.code), from);
    const wasRoundedUp = casesFor(before, round.terms.fillFrom).lt(ordered) && casesFor(before, '0').eq(ordered);
    const kept = round.receipt ? stepsIn(article, ordered.toFixed(), receivedOf(round, article.code)) : new Decimal(0);
    return Decimal.max(casesFor(after, wasRoundedUp ? '0' : round.terms.fillFrom), kept.times(article.step));
  });
}

/** The events that share these articles anew: what is ordered and, until the plan is fixed, what has arrived. */
function reallotmentEvents(corrected: Round, articles: Articles, codes: readonly string[]): RoundEvent[] {
  const share = (round: Round, of: 'ORDER' | 'RECEIPT') =>
    allotmentEvents({ ...round, allotting: { of, articles: codes, done: 0 } }, articles);
  const asOrdered = { ...omit(corrected, ['receipt', 'billing']), handOuts: corrected.handOuts.clear() };
  const isReplanned = corrected.receipt && !isPlanFixed(corrected);
  return [...share(asOrdered, 'ORDER'), ...(isReplanned ? share(corrected, 'RECEIPT') : [])];
}

/** The round with the corrected basket and its order, and the events by which the order and the members' parts follow. */
export function followingRound(round: Round, articles: Articles, correction: BasketCorrection) {
  const { roundId, agreementId } = round;
  const order = followingOrder(round, articles, correction);
  const corrected = withCorrectedOrder(withCorrectedLines(round, correction), order);
  const events: RoundEvent[] = [
    { type: 'RoundOrderCorrected', data: { roundId, agreementId, ...order } },
    ...reallotmentEvents(corrected, articles, changedArticles(round, correction)),
  ];
  return { corrected, events };
}
