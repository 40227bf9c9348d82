// A sale is booked in the book of the association or of a consortium, which is the sale's "owner". A consortium has a
// limit on spending. This file sums what a sale can cost its owner, and checks the sum against that limit.
import { sumBy } from 'es-toolkit';
import type { AssociationLookups } from '../../authority';
import { higherCostsRefusal } from '../../joint-action/higher-costs';
import type { Sale } from './state';

/** Whether the owner can lose advances: members may keep too high an advance, and the buyer does not finance them. */
export const ownerRisksAdvances = ({ terms }: Sale): boolean =>
  terms.overpaid === 'KEPT' && terms.advancesFrom !== 'BUYER';

/** Sums the costs and the risked advances, in minor units. A cost without a supplier is the owner's own commission. */
function totalSpending(sale: Sale): number {
  const owedToSuppliers = sumBy([...sale.costs.values()], ({ supplierId, amount }) => (supplierId ? amount.minor : 0));
  const deliveriesAtRisk = ownerRisksAdvances(sale) ? [...sale.deliveries.values()] : [];
  return owedToSuppliers + sumBy(deliveriesAtRisk, ({ advance }) => advance.minor);
}

/** The refusal if a consortium may not spend `addition` more on its sale, in minor units. */
export function saleSpendingRefusal(sale: Sale, addition: number, known: AssociationLookups) {
  const before = totalSpending(sale);
  return higherCostsRefusal(known, { actionId: sale.saleId, before, after: before + addition });
}
