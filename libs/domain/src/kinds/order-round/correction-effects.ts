// What the person who confirms a corrected basket sees: the supplier's order, the leftovers and the freight.
import { Decimal, type EnterpriseId } from '@jointly/kernel';
import { listChanges, type FieldChange, type Values } from '../../framework/changes';
import { getOrThrow } from '../../framework/get-or-throw';
import { wantedLines } from './commands/basket';
import { withAllotment } from './evolve';
import type { Articles } from './price-list/price-list';
import { listChangedArticles, applyBasketCorrection, type BasketCorrection } from './rules/corrected-basket';
import { getOrderedQuantity, getReceivedQuantity, sumTakenQuantities, getTakenQuantity } from './rules/quantities';
import { isInOrder, type Round } from './state';

/** Describes the order for the articles with these codes: what is ordered, who gets it, and what is left over. */
function describeOrder(round: Round, articles: Articles, codes: readonly string[], member: EnterpriseId): Values {
  const { order, terms } = round;
  const takenByAll = sumTakenQuantities(round);
  const orderLines = codes.map((code) => {
    const { name, unit } = getOrThrow(articles, code);
    const leftovers = Decimal.max(0, new Decimal(getReceivedQuantity(round, code)).minus(takenByAll.get(code) ?? 0));
    return {
      name,
      ordered: { value: getOrderedQuantity(round, code), unit },
      unitPrice: order?.lines.get(code)?.unitPrice,
      memberGets: { value: getTakenQuantity(round, member, code), unit },
      othersGet: {
        value: new Decimal(takenByAll.get(code) ?? 0).minus(getTakenQuantity(round, member, code)).toFixed(),
        unit,
      },
      leftovers: { value: leftovers.toFixed(), unit },
    };
  });
  const isBelowMinimum = (order?.goods.minor ?? 0) < (terms.minimumOrder?.minor ?? 0);
  const missedMinimum = isBelowMinimum ? terms.minimumOrder : undefined;
  return { orderLines, freight: order?.freight, orderTotal: order?.total, missedMinimum };
}

/**
 * Tries out a basket's correction, and lists how the order would change. The list is empty if the basket has left the
 * order since the correction was recorded, or while articles are still being allotted to the baskets.
 */
export function listOrderChanges(round: Round, articles: Articles, enteredCorrection: BasketCorrection): FieldChange[] {
  if (!isInOrder(round.baskets.get(enteredCorrection.enterpriseId)) || round.allotting) return [];
  const correction = { ...enteredCorrection, lines: wantedLines(enteredCorrection.lines) };
  const { corrected, events } = applyBasketCorrection(round, articles, correction);
  const roundAfter = events.reduce(
    (state, event) => (event.type === 'ArticleAllotted' ? withAllotment(state, event.data) : state),
    corrected,
  );
  const codes = listChangedArticles(round, correction);
  const describe = (state: Round) => describeOrder(state, articles, codes, enteredCorrection.enterpriseId);
  return listChanges(describe(round), describe(roundAfter), {});
}
