// A weighing sheet lists what several members brought to a joint sale. Once a second person has approved it, it records
// their deliveries, the lots in which these go to the buyer, and the costs. The sale's last sheet also ends the time to
// deliver. This file builds these events, and what the approver is shown. `grounds` are warnings for the approver.
import { compact, uniq } from 'es-toolkit';
import { daysAfter, defineIdKind, groupBy, newId, type Command } from '@jointly/kernel';
import { dateTrade } from '../../../accounts/settlement/trade-day';
import { getRules, type AssociationLookups } from '../../../authority';
import { advanceFor } from '../advances';
import { deliveredEvent } from '../commands/delivery';
import type { JointSaleEvent } from '../events';
import { describeTax } from '../invoice';
import {
  totalGradedQuantity,
  calculateGradedWorth,
  findBindingPromises,
  findShortMembers,
  wasApprovedLate,
} from '../rules';
import { requireContract, type Delivery, type Sale } from '../state';
import { isLastSheet, listBrought, type Sheet } from './sheet';

type Recording = Pick<Command<Sheet>, 'id' | 'actor' | 'data'>;

export const listDeliveries = ({ id, data }: Omit<Recording, 'actor'>) =>
  listBrought(data).map((row, index) => ({ ...row, deliveryId: newId('delivery', id, `${index}`) }));

/** The lots of a sheet, one for each grade. */
export function formLots(sale: Sale, { id, actor: sentBy, data }: Recording) {
  const rows = listDeliveries({ id, data });
  return [...groupBy(rows, ({ grade }) => grade)].map(([grade, rowsOfGrade], index) => ({
    lotId: newId('lot', id, `${index}`),
    grade,
    sentBy,
    reference: data.reference ?? `${sale.lots.size + index + 1}`,
    deliveries: rowsOfGrade.map(({ deliveryId, quantity }) => ({ deliveryId, quantity })),
  }));
}

function recordCosts({ saleId }: Sale, { id, now, data }: Command<Sheet>, known: AssociationLookups): JointSaleEvent[] {
  const dueAt = daysAfter(now, getRules(known.association).paymentDueDays);
  // The costs count on the day of the sheet's latest weighing.
  const date = dateTrade([data.weighedAt, ...listBrought(data).map(({ weighedAt }) => weighedAt)]);
  return (data.costs ?? []).map((cost, index) => {
    const costId = newId('cost', id, `${index}`);
    const posting = { costId, itemId: costId, difference: cost.amount, dueAt, ...date };
    return { type: 'SaleCostRecorded', data: { saleId, ...cost, ...posting, borneBy: 'ALL', isApproved: true } };
  });
}

function closeDeliveries({ saleId, deliveries, ended }: Sale, sheet: Sheet): JointSaleEvent[] {
  const enterpriseIds = uniq([...deliveries.values(), ...sheet.deliveries].map(({ enterpriseId }) => enterpriseId));
  const closed: JointSaleEvent = { type: 'SaleWeighingClosed', data: { saleId, enterpriseIds } };
  return ended ? [closed] : [closed, { type: 'SaleHandOverEnded', data: { saleId } }];
}

/** @param command has the id and the sender of the sheet, and the time of its approval */
export function recordSheet(sale: Sale, command: Command<Sheet>, known: AssociationLookups): JointSaleEvent[] {
  const { saleId } = sale;
  const { id, actor: recordedBy, data: sheet } = command;
  const consent = { how: 'CONFIRMED_ON_BEHALF', wordId: defineIdKind('change')(id), recordedBy } as const;
  return [
    ...listBrought(sheet).map((row, index) => deliveredEvent(sale, command, { saleId, ...row, consent }, `${index}`)),
    ...formLots(sale, command).map(({ grade: _, ...lot }): JointSaleEvent => ({
      type: 'SaleLotSent',
      data: { saleId, ...lot },
    })),
    ...recordCosts(sale, command, known),
    ...(isLastSheet(sale, sheet) ? closeDeliveries(sale, sheet) : []),
  ];
}

function describeRow(sale: Sale, row: Sheet['deliveries'][number]) {
  const { enterpriseId, grade, quantity, weighedAt, plots } = row;
  const isOfGrade = (entry: { readonly grade: string }) => entry.grade === grade;
  const earlier = [...sale.deliveries.values()].filter((delivery) => delivery.enterpriseId === enterpriseId);
  return {
    enterpriseId,
    grade: sale.terms.grades.length > 1 ? grade : undefined,
    quantity,
    promisedQuantity: totalGradedQuantity(
      sale.item,
      findBindingPromises(sale, requireContract(sale), enterpriseId).filter(isOfGrade),
    ),
    deliveredBefore: earlier.some(isOfGrade) ? totalGradedQuantity(sale.item, earlier.filter(isOfGrade)) : undefined,
    advance: sale.terms.advance && advanceFor(sale, row),
    weighedAt,
    plots,
  };
}

/** Warns of entries that the sale has already, since the sheet would add them a second time. */
function listRepeats(sheet: Sheet, { deliveries, costs }: Sale) {
  const toKey = ({ enterpriseId, weighedAt, quantity, grade }: Sheet['deliveries'][number] | Delivery) =>
    `${enterpriseId} ${weighedAt} ${quantity.value} ${grade}`;
  const recordedKeys = new Set([...deliveries.values()].map(toKey));
  const repeatsWeight = listBrought(sheet).some((row) => recordedKeys.has(toKey(row)));
  const repeatsCost = sheet.costs?.some(({ supplierId, amount }) =>
    costs.some((cost) => cost.supplierId === supplierId && cost.amount.minor === amount.minor),
  );
  return [repeatsWeight && 'WEIGHT_REPEATED', repeatsCost && 'COST_REPEATED'];
}

/** Shows each row beside its promise, the lots with their value, and the members that the last sheet leaves out. */
export function describeSheet(sheet: Sheet, sale: Sale) {
  const contract = requireContract(sale);
  const brought = listBrought(sheet);
  const isLast = isLastSheet(sale, sheet);
  const listedIds = new Set(sheet.deliveries.map(({ enterpriseId }) => enterpriseId));
  const leftOut = isLast ? findShortMembers(sale).filter((id) => !listedIds.has(id)) : [];
  const isLate = !wasApprovedLate(sale) && brought.some(({ weighedAt }) => weighedAt >= contract.deliveryDueAt);
  return {
    isLast,
    ...describeTax(sale),
    grounds: compact([isLate && 'WEIGHED_LATE', leftOut.length > 0 && 'MEMBERS_LEFT_OUT', ...listRepeats(sheet, sale)]),
    deliveries: sheet.deliveries.map((row) => describeRow(sale, row)),
    costs: sheet.costs?.map(({ what, amount, supplierId }) => ({
      what,
      amount,
      supplierId,
      isCommission: supplierId ? undefined : true,
    })),
    notOnSheet: leftOut.map((id) => ({
      notOnSheetId: id,
      promisedQuantity: totalGradedQuantity(sale.item, findBindingPromises(sale, contract, id)),
    })),
    lots: [...groupBy(brought, ({ grade }) => grade)].map(([grade, rows]) => ({
      grade,
      lotWeight: totalGradedQuantity(sale.item, rows),
      unitPrice: contract.prices.find((price) => price.grade === grade)?.unitPrice,
      lotValue: calculateGradedWorth(sale, rows, contract),
    })),
  };
}
