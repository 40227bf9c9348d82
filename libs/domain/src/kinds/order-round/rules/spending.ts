// What a round costs the owner of its book.
import type { AssociationLookups } from '../../../authority';
import { higherCostsRefusal } from '../../../joint-action/higher-costs';
import { getRoundArticles } from '../extras/articles';
import type { Articles, PriceListLookups } from '../price-list/price-list';
import type { Round } from '../state';
import { calculateInvoicedExcess, unlistedBeyondOrder } from './invoice-approval';

/** The order, and what invoices ask for beyond it. In minor units, without tax. */
function totalCost(round: Round, articles: Articles): number {
  if (!round.order) return 0;
  const excess = round.invoices.length > 0 ? Math.max(0, calculateInvoicedExcess(round, articles)) : 0;
  return round.order.goods.minor + round.order.freight.minor + excess + unlistedBeyondOrder(round, articles);
}

/** The refusal if a consortium may not spend what its round costs after a command. */
export function roundSpendingRefusal(round: Round, next: Round, known: AssociationLookups & PriceListLookups) {
  if (!known.owner) return undefined;
  const before = totalCost(round, getRoundArticles(round, known));
  return higherCostsRefusal(known, {
    actionId: round.roundId,
    before,
    after: totalCost(next, getRoundArticles(next, known)),
  });
}
