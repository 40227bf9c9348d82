import { sumMoney, type Money } from '@jointly/kernel';
import type { AssociationLookups } from '../../../authority';
import { spendingRefusal } from '../../../book-owner/spending';
import type { Asset } from '../state/asset';
import { priceOf } from './depreciation';

/**
 * The refusal if the consortium that owns the asset may not spend this amount on it, beside what it has spent on it
 * already. The cost of earlier runs does not count, since their participants paid it. `costs` does not contain it.
 */
export function costRefusal(
  { assetId: on, currency, acquisition, costs }: Asset,
  addition: Money,
  known: AssociationLookups,
) {
  const validCosts = [...costs.values()].filter(({ awaitsApproval, voided }) => !awaitsApproval && !voided);
  const spent = [addition, ...(acquisition ? [priceOf(acquisition)] : []), ...validCosts.map(({ amount }) => amount)];
  return spendingRefusal(known, { on, total: sumMoney(spent, currency) });
}
