import { sumMoney, type Money } from '@jointly/kernel';
import type { AssociationLookups } from '../../../authority';
import { spendingRefusal } from '../../../book-owner/spending';
import type { Asset } from '../state/asset';
import { sumOwed } from './depreciation';

/**
 * Returns a refusal if a consortium owns the asset and may not spend `addition` on top of the asset's price and its
 * approved costs. The costs of earlier joint runs are not counted, since their participants paid for them.
 */
export function costRefusal(
  { assetId, currency, acquisition, costs }: Asset,
  addition: Money,
  known: AssociationLookups,
) {
  const validCosts = [...costs.values()].filter(({ awaitsApproval, voided }) => !awaitsApproval && !voided);
  const price = acquisition ? [sumOwed(acquisition)] : [];
  const amounts = [addition, ...price, ...validCosts.map(({ amount }) => amount)];
  return spendingRefusal(known, { on: assetId, total: sumMoney(amounts, currency) });
}
