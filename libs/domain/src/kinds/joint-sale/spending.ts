// What a sale can cost the owner of its book, beside the proceeds that it passes on.
import { sumBy } from 'es-toolkit';
import type { AssociationLookups } from '../../authority';
import { higherCostsRefusal } from '../../joint-action/higher-costs';
import type { Sale } from './state';

/** Advances that members may keep are the owner's loss if the buyer pays less. */
export const ownerRisksAdvances = ({ terms }: Sale): boolean =>
  terms.overpaid === 'KEPT' && terms.advancesFrom !== 'BUYER';

/** Sums the costs and the risked advances, in minor units. A cost without a supplier is the owner's own commission. */
function totalSpending(sale: Sale): number {
  const owed = sumBy([...sale.costs.values()], ({ supplierId, amount }) => (supplierId ? amount.minor : 0));
  const risked = ownerRisksAdvances(sale) ? [...sale.deliveries.values()] : [];
  return owed + sumBy(risked, ({ advance }) => advance.minor);
}

/** The refusal if a consortium may not spend `addition` more on its sale, in minor units. */
export function saleSpendingRefusal(sale: Sale, addition: number, known: AssociationLookups) {
  const before = totalSpending(sale);
  return higherCostsRefusal(known, { actionId: sale.saleId, before, after: before + addition });
}
