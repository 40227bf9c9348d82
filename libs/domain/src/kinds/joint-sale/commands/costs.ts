// Records the costs of a sale, such as transport or sacks. There are two ways to change a recorded cost. `costId`
// replaces it and keeps its creditor. `corrects` replaces it too, but may name another creditor.
import {
  accept,
  described,
  money,
  negateMoney,
  defineIdKind,
  optional,
  partId,
  subtractMoney,
  ifSet,
} from '@jointly/kernel';
import { mayKeepBooks, type AssociationLookups } from '../../../authority';
import { noSuch } from '../../../framework/refusals';
import { idSchema } from '../../../framework/schemas';
import { areValidAmounts } from '../../../joint-action/amounts';
import { incurredAtField, isIncurredByNow } from '../../../joint-action/cost';
import { supplierDebt, creditorFields, supplierIsKnown, withCreditor } from '../../../joint-action/creditor';
import { evidenceSchema } from '../../../parts/evidence';
import { saleCostFields, type JointSaleEvent } from '../events';
import type { SaleRule } from '../rules';
import { saleSpendingRefusal } from '../spending';
import type { Cost } from '../state';
import { dateCost } from '../trade-day';
import { saleCommand } from './sale-command';

/** The id of the cost that this command records. */
export const newSaleCostId = defineIdKind('cost');

/** A cost that replaces an earlier one must be owed to the same supplier. */
const isOfTheSameParty: SaleRule<{ readonly costId?: string; readonly supplierId?: string }> = (
  { costs },
  { data },
) => {
  if (data.costId === undefined) return undefined;
  const earlierCost = costs.get(data.costId);
  return earlierCost && earlierCost.supplierId === data.supplierId ? undefined : noSuch('cost', 'costId');
};

/** `corrects` must name a recorded cost, and can't be given together with `costId`. */
const correctsACost: SaleRule<{ readonly costId?: string; readonly corrects?: string }> = ({ costs }, { data }) => {
  if (data.corrects === undefined) return undefined;
  const alsoReplacesACost = data.costId !== undefined;
  if (alsoReplacesACost || !costs.has(data.corrects)) return noSuch('cost', 'corrects');
  return undefined;
};

type NewCost = Pick<Cost, 'amount' | 'supplierId'> & { readonly costId?: string; readonly corrects?: string };

/** A consortium that owns the sale's book has a limit on spending. Only costs that are owed to a supplier count. */
const ownerMaySpend: SaleRule<NewCost, AssociationLookups> = (sale, { data }, known) => {
  const owedFor = (cost?: NewCost): number => (cost?.supplierId ? cost.amount.minor : 0);
  const replacedCost = sale.costs.get(data.corrects ?? data.costId ?? '');
  return saleSpendingRefusal(sale, owedFor(data) - owedFor(replacedCost), known);
};

/** Removes a cost by recording it again with an amount of zero. */
function removedEvent(saleId: string, { costId, supplierId, what, borneBy, amount, tradedAt }: Cost): JointSaleEvent {
  const removal = {
    amount: money(0, amount.currency),
    difference: negateMoney(amount),
    itemId: partId('cost', costId, 'removal'),
  };
  return {
    type: 'SaleCostRecorded',
    data: { saleId, costId, what, borneBy, ...ifSet({ supplierId, tradedAt }), ...removal },
  };
}

export const RecordSaleCost = saleCommand({
  type: 'RecordSaleCost',
  description:
    'A treasurer or coordinator records a cost of selling, or what a buyer deducts for short delivery. Recording the same cost again replaces it. Above the association’s limit, another person has to share the proceeds. It takes two people above the association’s limit.',
  fields: {
    costId: optional(idSchema, 'The earlier cost that this one replaces. Absent for a new cost.'),
    corrects: optional(idSchema, 'The earlier cost that this one replaces. It may have named another creditor.'),
    ...saleCostFields,
    ...creditorFields,
    ...incurredAtField,
    supplierId: described(
      creditorFields.supplierId,
      'The supplier or buyer who is owed it. Absent for a commission of the association, or of the consortium in whose book the sale is. That goes into its reserve.',
    ),
    evidence: optional(evidenceSchema, 'The invoice or receipt.'),
  },
  lookups: withCreditor,
  allowed: [...mayKeepBooks, supplierIsKnown],
  rules: [isOfTheSameParty, correctsACost, areValidAmounts('amount'), isIncurredByNow, ownerMaySpend],
  decide: (command, sale, known) => {
    const { costs, currency } = sale;
    const { id, now, data } = command;
    const { costId: replacedId, dueAt: _dueAt, corrects, incurredAt, ...cost } = data;
    const wrongCost = costs.get(corrects ?? replacedId ?? '');
    // `dateCost` keeps the day of a corrected cost. A new cost gets that of the last weighing, or else today.
    const date = incurredAt ? { tradedAt: incurredAt } : dateCost(sale, now, wrongCost);
    const ownDayField = (incurredAt ?? wrongCost?.hasOwnDay) && { hasOwnDay: true as const };
    // A correction keeps the cost's id. With another creditor or day, the wrong cost is removed and a new one recorded.
    const keepsId = wrongCost && wrongCost.supplierId === data.supplierId && wrongCost.tradedAt === date.tradedAt;
    const costId = keepsId ? wrongCost.costId : newSaleCostId(id);
    const earlierAmount = costs.get(costId)?.amount ?? money(0, currency);
    const difference = subtractMoney(cost.amount, earlierAmount);
    // The first amount is posted as the item `costId`. Each later difference is posted as an item with its own id.
    const itemId = costs.has(costId) ? newSaleCostId(id) : costId;
    const removal = wrongCost && !keepsId ? [removedEvent(data.saleId, wrongCost)] : [];
    return accept<JointSaleEvent>(...removal, {
      type: 'SaleCostRecorded',
      data: { ...cost, ...date, ...ownDayField, ...supplierDebt(command, known), costId, difference, itemId },
    });
  },
});
