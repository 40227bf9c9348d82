// An order round can belong to a consortium, whose members limit what it may spend. This file checks a round's cost
// against that limit.
import type { AssociationLookups } from '../../../authority';
import { higherCostsRefusal } from '../../../joint-action/higher-costs';
import { getRoundArticles } from '../extras/articles';
import type { Articles, PriceListLookups } from '../price-list/price-list';
import type { Round } from '../state';
import { calculateInvoicedExcess, unlistedBeyondOrder } from './invoice-approval';

/** Sums the order and what invoices ask for beyond it, in minor units and without tax. */
function totalCost(round: Round, articles: Articles): number {
  if (!round.order) return 0;
  const excess = round.invoices.length > 0 ? Math.max(0, calculateInvoicedExcess(round, articles)) : 0;
  return round.order.goods.minor + round.order.freight.minor + excess + unlistedBeyondOrder(round, articles);
}

/**
 * Refuses a command that raises the round's cost above what its consortium may spend. `known.owner` is that consortium.
 * It is absent for a round of the association, which has no such limit.
 */
export function roundSpendingRefusal(
  round: Round,
  roundAfterCommand: Round,
  known: AssociationLookups & PriceListLookups,
) {
  if (!known.owner) return undefined;
  const before = totalCost(round, getRoundArticles(round, known));
  return higherCostsRefusal(known, {
    actionId: round.roundId,
    before,
    after: totalCost(roundAfterCommand, getRoundArticles(roundAfterCommand, known)),
  });
}
