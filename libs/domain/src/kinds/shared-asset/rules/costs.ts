import { sumMoney, type Money } from '@jointly/kernel';
import type { AssociationLookups } from '../../../authority';
import { spendingRefusal } from '../../../book-owner/spending';
import type { Asset } from '../state/asset';
import { sumPriceAndGrants } from './depreciation';

/**
 * The refusal if the consortium that owns the asset may not spend `addition` on top of the asset's price and its
 * approved costs. Earlier runs are not counted, since their participants paid for them.
 */
export function costRefusal(
  { assetId, currency, acquisition, costs }: Asset,
  addition: Money,
  known: AssociationLookups,
) {
  const validCosts = [...costs.values()].filter(({ awaitsApproval, voided }) => !awaitsApproval && !voided);
  const price = acquisition ? [sumPriceAndGrants(acquisition)] : [];
  const spent = [addition, ...price, ...validCosts.map(({ amount }) => amount)];
  return spendingRefusal(known, { on: assetId, total: sumMoney(spent, currency) });
}
